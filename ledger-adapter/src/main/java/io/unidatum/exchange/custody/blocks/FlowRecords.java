package io.unidatum.exchange.custody.blocks;

import io.unidatum.exchange.custody.deposits.FlowAttribution;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records each transaction's effect on the exchange's addresses: operator funding, payouts and fees. Payment tracking
 * and reconciliation read these rows.
 */
final class FlowRecords {
    private static final String RECORD = """
            INSERT INTO network_flows (network, transaction_id, asset, block_height, at_addresses, reserve, paid, cost,
              deposit_address) VALUES (?, ?, ?, ?, ?, ?, ?, ?::numeric, ?)
            ON CONFLICT (network, transaction_id, asset) DO UPDATE SET block_height = excluded.block_height,
              at_addresses = excluded.at_addresses, reserve = excluded.reserve, paid = excluded.paid,
              cost = excluded.cost, deposit_address = excluded.deposit_address""";

    private final NetworkSession session;
    private final Map<List<String>, Flow> flows = new HashMap<>();

    /** Creates an accumulator for one block. */
    FlowRecords(final NetworkSession session) {
        this.session = session;
    }

    /**
     * Returns the wallets' balances at the start of the scan, which count as operator funding. On Bitcoin,
     * {@link OpeningCoins} loads them.
     */
    static List<Change> opening(final NetworkSession session, final long height) {
        final List<Change> changes = new ArrayList<>();
        if (session.settings().isBitcoin() || height < 0) {
            return changes;
        }
        final EthereumPayments node =
                new EthereumPayments(session.settings().nodes().get(0));
        try {
            for (final NetworkAsset asset : session.settings().assetsAndCoin()) {
                for (final String address : session.own().all()) {
                    changes.add(
                            new Change("opening", address, asset.asset(), node.balance(address, asset, height), false));
                }
            }
        } catch (final NodeException ex) {
            // Nodes prune old balances. Reconciliation reports the omitted amount as a surplus.
            session.waits(
                    "opening", "what the wallets had before first_block is not in the reserve: " + ex.getMessage());
        }
        return changes;
    }

    /**
     * Adds the changes that affect the exchange's addresses.
     *
     * @param accounts the account id of each deposit address.
     */
    void add(final List<Change> changes, final Map<String, Long> accounts) {
        final List<String> wallets = session.own().all();
        for (final Change change : changes) {
            final boolean isAtAddress = accounts.containsKey(change.address());
            if (isAtAddress || wallets.contains(change.address())) {
                final Flow flow = flow(change.transaction(), change.asset());
                if (change.isFee()) {
                    flow.cost = change.units().negate();
                } else {
                    flow.net = flow.net.add(change.units());
                }
                flow.atAddresses = isAtAddress ? flow.atAddresses.add(change.units()) : flow.atAddresses;
                if (isAtAddress && change.isFee()) {
                    flow.sender = change.address();
                } else if (isAtAddress && change.units().signum() > 0) {
                    flow.funded.add(change.address());
                }
                flow.isFromCold |= change.units().signum() < 0
                        && change.address().equals(session.own().cold());
            }
        }
    }

    /**
     * Excludes a customer's deposit from the exchange's own flows.
     *
     * @param isRecorded false if the deposit was too small to record, in which case it is not counted at all.
     */
    void deposit(final Arrival arrival, final boolean isRecorded) {
        final Flow flow = flow(arrival.transaction(), arrival.asset());
        flow.net = flow.net.subtract(arrival.units());
        flow.funded.remove(arrival.address());
        flow.atAddresses = isRecorded ? flow.atAddresses : flow.atAddresses.subtract(arrival.units());
    }

    void record(final Connection connection, final long height) throws SQLException {
        for (final Map.Entry<List<String>, Flow> entry : flows.entrySet()) {
            final Flow flow = entry.getValue();
            final boolean isPaid = flow.net.signum() < 0 && !flow.isFromCold;
            if (flow.cost != null || flow.net.signum() != 0 || flow.atAddresses.signum() != 0) {
                Sql.change(
                        connection,
                        RECORD,
                        session.name(),
                        entry.getKey().get(0),
                        entry.getKey().get(1),
                        height,
                        new BigDecimal(flow.atAddresses),
                        isPaid ? BigDecimal.ZERO : new BigDecimal(flow.net),
                        isPaid ? new BigDecimal(flow.net.negate()) : BigDecimal.ZERO,
                        flow.cost == null ? null : new BigDecimal(flow.cost),
                        flow.cost == null ? null : flow.depositAddress());
            }
        }
    }

    private Flow flow(final String transaction, final String asset) {
        return flows.computeIfAbsent(List.of(transaction, asset), key -> new Flow());
    }

    private static final class Flow {
        /** The net change across all of the exchange's addresses, excluding deposits and the fee. */
        private BigInteger net = BigInteger.ZERO;

        private BigInteger atAddresses = BigInteger.ZERO;
        private BigInteger cost;
        private boolean isFromCold;

        /** The deposit address that has sent the transaction; null if none has. */
        private String sender;

        /** Deposit addresses that received something other than a deposit, such as gas funding. */
        private final Set<String> funded = new HashSet<>();

        String depositAddress() {
            return sender != null ? sender : funded.stream().findAny().orElse(FlowAttribution.NONE);
        }
    }
}
