package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.TransferSimulation;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines how much of a reported deposit is backed by its address's balance on an EVM network. The backing is
 * computed only from balances and the exchange's own transactions, so false traces or token events cannot inflate it.
 */
final class DepositBacking {
    private final NetworkSession session;
    private final ConfirmedBalances balances;
    private final List<TransferSimulation> simulations;

    /**
     * The on-chain funds that back a deposit.
     *
     * @param units the backed amount, at most the reported amount.
     * @param blocker the reason why the funds cannot be moved, or null if they can.
     */
    record Backing(BigInteger units, String blocker) {}

    DepositBacking(final NetworkSession session, final ConfirmedBalances balances) {
        this.session = session;
        this.balances = balances;
        simulations =
                session.settings().nodes().stream().map(TransferSimulation::new).toList();
    }

    /** Returns the backing; empty if it cannot be measured yet. The chain must have been scanned up to the tip. */
    Optional<Backing> measure(
            final OpenDeposit deposit, final NetworkAsset asset, final Head head, final Set<String> inFlight)
            throws SQLException, NodeException {
        final Optional<ConfirmedBalances.Balance> found = AddressHistory.isIncomplete(session, deposit.account())
                ? Optional.empty()
                : balances.confirmed(deposit, head);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        final ConfirmedBalances.Balance confirmed = found.get();
        final BigInteger share = share(deposit, asset, confirmed, inFlight);

        // Check the balance at the tip too. Since the confirmed block, other deposits may have been credited, and
        // tokens may have been rebased or confiscated.
        final BigInteger balance = confirmed.height() == head.height()
                ? confirmed.units()
                : balances.at(deposit, head.height()).units();
        final BigInteger left =
                AddressHistory.read(session, deposit, head.height(), inFlight).uncommitted(balance);
        final BigInteger units = share.min(left).min(deposit.units()).max(BigInteger.ZERO);
        return Optional.of(new Backing(units, blocker(deposit, asset, units.min(balance), head)));
    }

    /** Excludes the address's other open deposits, so that a real deposit cannot back a false one. */
    private BigInteger share(
            final OpenDeposit deposit,
            final NetworkAsset asset,
            final ConfirmedBalances.Balance confirmed,
            final Set<String> inFlight)
            throws SQLException, NodeException {
        final AddressHistory history = AddressHistory.read(session, deposit, confirmed.height(), inFlight);
        final BigInteger all = history.uncommitted(confirmed.units());
        final BigInteger rest = all.subtract(history.pending());
        if (history.pending().signum() == 0 || rest.compareTo(deposit.units()) >= 0) {
            return rest;
        }
        if (deposit.missing().signum() > 0) {
            // This deposit was measured before, so any further shortfall is attributed to newer deposits.
            return rest.max(deposit.units().subtract(deposit.missing())).min(all);
        }
        return asset.contract() == null && isPlainTransfer(deposit) ? all : rest;
    }

    /** Whether the deposit is visible without traces. If so, a tracer cannot have invented it. */
    private boolean isPlainTransfer(final OpenDeposit deposit) throws NodeException {
        return deposit.arrival().transaction().startsWith("0x")
                && session.nodes().confirm(deposit.height(), true, block -> block.arrivals()
                        .contains(deposit.arrival()));
    }

    /** Simulates a token sweep, and returns the reason for a failure or null. The native coin cannot be frozen. */
    private String blocker(final OpenDeposit deposit, final NetworkAsset asset, final BigInteger units, final Head head)
            throws NodeException {
        if (asset.contract() == null || units.signum() == 0) {
            return null;
        }
        final List<String> wallets = session.own().wallets();
        // With manual payouts there is no hot wallet, so simulate a transfer to the deposit address of account 0. That
        // account does not exist, so the address is ours and unused.
        final List<String> recipients =
                wallets.isEmpty() ? List.of(session.own().deposit(0)) : wallets;
        Optional<String> obstacle = Optional.empty();
        // Some tokens refuse a frozen recipient. The deposit can be swept as long as any wallet may receive it.
        for (final String recipient : recipients) {
            final List<Optional<String>> obstacles = AsyncRequest.each(
                    simulations, node -> node.blocker(deposit.address(), recipient, asset, units, head.height()));
            obstacle = obstacles.stream().flatMap(Optional::stream).findFirst();
            if (obstacle.isEmpty()) {
                break;
            }
        }
        return obstacle.orElse(null);
    }
}
