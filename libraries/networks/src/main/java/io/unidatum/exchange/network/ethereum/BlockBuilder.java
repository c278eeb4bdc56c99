package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Doubt;
import io.unidatum.exchange.network.NetworkSettings;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Accumulates a block's transfers and fees into a {@link Block}. Not thread safe. */
final class BlockBuilder {
    private static final String ZERO_ADDRESS = "0x" + "0".repeat(40);

    /** On Gnosis and its test network Chiado, validators are paid in the token GNO, not in the network's coin. */
    private static final Set<Long> STAKED_IN_A_TOKEN = Set.of(100L, 10_200L);

    private final NetworkSettings settings;
    private final List<String> wallets;
    private final String ether;
    private final List<Change> changes = new ArrayList<>();
    private final List<Doubt> doubts = new ArrayList<>();
    private final Map<Key, BigInteger> sums = new LinkedHashMap<>();
    private final Map<String, String> canonical = new HashMap<>();

    private record Key(String transaction, String address, String asset) {}

    BlockBuilder(final NetworkSettings settings, final List<String> wallets) {
        this.settings = settings;
        this.wallets = wallets;
        ether = settings.coin().asset();
    }

    boolean isFromWallet(final BlockBody.Transaction transaction) {
        return wallets.contains(address(transaction.from()));
    }

    void addFee(final BlockBody.Transaction transaction, final BigInteger fee) {
        changes.add(new Change(transaction.id(), address(transaction.from()), ether, fee.negate(), true));
    }

    /**
     * Adds the ether that a successful transaction moved. The top-level amount is always taken from the transaction
     * itself, not from the trace.
     *
     * @param trace the transaction's trace, or null if there is none.
     */
    void addEther(final BlockBody.Transaction transaction, final CallTraces.Trace trace) {
        final String to = trace == null ? transaction.to() : trace.outer().to();
        if (to != null) {
            add(transaction.id(), ether, new AddressMovement(transaction.from(), to, transaction.value()));
        }
        if (trace != null) {
            // Ignore internal calls from hot wallets. They have no code, so such a call can only be a faulty tracer's
            // duplicate of the top-level payment.
            trace.inner().stream()
                    .filter(movement -> !wallets.contains(address(movement.from())))
                    .filter(movement -> !mayInflateTheReserve(movement))
                    .forEach(movement -> add(transaction.id(), ether, movement));
        }
    }

    void addTokens(final String id, final List<ReceiptReader.TokenTransfer> transfers) {
        transfers.forEach(transfer -> add(id, transfer.asset(), transfer.movement()));
    }

    /** Marks a transaction as incompletely reported. {@code transaction} is null if only its id is known. */
    void addDoubt(
            final String id, final BlockBody.Transaction transaction, final boolean hasReceipt, final String reason) {
        doubts.add(new Doubt(id, transaction == null ? "" : address(transaction.from()), hasReceipt, reason));
    }

    Block build(final BlockBody body) {
        if (!STAKED_IN_A_TOKEN.contains(settings.chainId())) {
            for (final BlockBody.Withdrawal each : body.withdrawals()) {
                add(
                        "validator-withdrawal-" + each.index(),
                        ether,
                        new AddressMovement(ZERO_ADDRESS, each.address(), each.units()));
            }
        }
        final List<Arrival> arrivals = new ArrayList<>();
        sums.forEach((key, units) -> arrivals.add(new Arrival(key.transaction(), key.address(), key.asset(), units)));
        return new Block(body.height(), body.hash(), body.parent(), arrivals, changes, List.of(), Map.of(), doubts);
    }

    /**
     * Whether a movement is a doubtful payment to a hot wallet or the cold address. These are ignored because, unlike
     * deposits, they are not verified against a balance. Reconciliation reports a real one as a surplus.
     */
    private boolean mayInflateTheReserve(final AddressMovement movement) {
        return movement.isDoubtful()
                && (wallets.contains(address(movement.to())) || movement.to().equalsIgnoreCase(settings.coldAddress()));
    }

    private void add(final String id, final String asset, final AddressMovement movement) {
        if (movement.units().signum() == 0 || movement.from().equals(movement.to())) {
            return;
        }
        final String sender = address(movement.from());
        final String recipient = address(movement.to());
        changes.add(new Change(id, sender, asset, movement.units().negate(), false));
        changes.add(new Change(id, recipient, asset, movement.units(), false));
        if (settings.asset(asset) != null && !(asset.equals(ether) && wallets.contains(sender))) {
            sums.merge(new Key(id, recipient, asset), movement.units(), BigInteger::add);
        }
    }

    private String address(final String lowerCase) {
        return canonical.computeIfAbsent(
                lowerCase, text -> EthereumAddress.canonical(text).orElseThrow());
    }
}
