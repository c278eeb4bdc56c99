package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.FloatStep;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of the balances that the node may report for wallets with open transfers, if the records are complete.
 *
 * <p>A prepared transfer is ignored: if the node has it, a lookup by id soon finds it. A stuck transfer is deducted
 * from its sender, and may or may not have reached its recipient. Wallets with pending transfers change too quickly to
 * be compared.
 */
final class ExpectedBalances {
    private final Set<Wallet> moving = new HashSet<>();
    private final Map<Wallet, Long> spent = new HashMap<>();
    private final Map<Wallet, Long> received = new HashMap<>();

    ExpectedBalances(final WalletBook book) {
        for (final OpenTransfer transfer : book.open()) {
            final boolean isStuck = transfer.state() == OpenTransfer.State.STUCK;
            if (transfer.state() == OpenTransfer.State.PENDING) {
                moving.add(transfer.sender());
                moving.add(transfer.recipient());
            } else if (isStuck && transfer.sender() != null) {
                spent.merge(transfer.sender(), transfer.spend(), Long::sum);
            }
            if (isStuck && transfer.recipient() != null) {
                received.merge(transfer.recipient(), transfer.amount(), Long::sum);
            }
        }
    }

    /** Whether the wallet has a pending transfer that may be mined at any moment. */
    boolean isMoving(final Wallet wallet) {
        return moving.contains(wallet);
    }

    long least(final Wallet wallet) {
        return wallet.onChain() - spent.getOrDefault(wallet, 0L);
    }

    /** Whether the recorded transfers account for the balance. */
    boolean explain(final Wallet wallet, final long balance) {
        final long min = least(wallet);
        return FloatStep.isWithin(balance, min, min + received.getOrDefault(wallet, 0L));
    }
}
