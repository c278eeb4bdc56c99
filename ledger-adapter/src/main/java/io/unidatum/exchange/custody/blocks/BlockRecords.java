package io.unidatum.exchange.custody.blocks;

import io.unidatum.exchange.custody.deposits.DepositRecords;
import io.unidatum.exchange.custody.deposits.DepositSeals;
import io.unidatum.exchange.custody.session.AgreedBlock;
import io.unidatum.exchange.custody.session.DoubtRecords;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Records a block's deposits, flows and coins, and the transactions that are set aside. */
final class BlockRecords {
    private static final String DISPROVED = """
            UPDATE network_deposits SET state = 'gone'
            WHERE network = ? AND block_height = ? AND transaction_id = ANY (?) AND state IN ('seen', 'small', 'due')
              AND concat_ws(' ', transaction_id, address, asset, units) <> ALL (?)""";

    private final NetworkSession session;

    BlockRecords(final NetworkSession session) {
        this.session = session;
    }

    /** Compares the nodes' versions of a block; see {@link AgreedBlock#of}. */
    Optional<AgreedBlock> compare(final Connection connection, final List<Block> versions) throws SQLException {
        final List<String> addresses = versions.stream()
                .flatMap(version -> version.changes().stream())
                .map(Change::address)
                .distinct()
                .toList();
        final Map<String, Long> accounts = session.addresses().accounts(connection, addresses);
        return AgreedBlock.of(
                versions.stream().map(version -> withoutDust(version, accounts)).toList(),
                accounts,
                session.own().all());
    }

    void record(final Connection connection, final AgreedBlock agreed) throws SQLException {
        final Block block = agreed.block();
        final Set<String> resolved = DoubtRecords.transactions(connection, session.name(), block);
        resolved.removeAll(agreed.doubts().keySet());
        if (!resolved.isEmpty()) {
            retract(connection, agreed, resolved.toArray(String[]::new));
        }
        final FlowRecords flows = new FlowRecords(session);
        flows.add(agreed.changes(), agreed.accounts());
        for (final Arrival deposit : agreed.deposits()) {
            if (record(connection, agreed, deposit, flows)) {
                session.nodes().onAgreed(deposit, block.hash());
            }
        }
        for (final Arrival deposit : agreed.disputed()) {
            record(connection, agreed, deposit, flows);
        }
        CoinRecords.record(connection, session, block, agreed.accounts(), flows);
        flows.record(connection, block.height());
        if (!resolved.isEmpty() || !agreed.doubts().isEmpty()) {
            DoubtRecords.record(connection, session.name(), block, agreed.doubts());
        }
    }

    private boolean record(
            final Connection connection, final AgreedBlock agreed, final Arrival deposit, final FlowRecords flows)
            throws SQLException {
        final long account = agreed.accounts().get(deposit.address());
        final boolean isRecorded =
                DepositRecords.record(connection, session, agreed.block().height(), account, deposit);
        if (isRecorded) {
            DepositSeals.seal(connection, session, deposit, agreed.block().hash());
        }
        flows.deposit(deposit, isRecorded);
        return isRecorded;
    }

    /** Retracts disputed deposits and flows that proved false once the nodes agreed on their transactions. */
    private void retract(final Connection connection, final AgreedBlock agreed, final String[] ids)
            throws SQLException {
        final String[] proven = agreed.deposits().stream()
                .map(each -> String.join(
                        " ",
                        each.transaction(),
                        each.address(),
                        each.asset(),
                        each.units().toString()))
                .toArray(String[]::new);
        Sql.change(connection, DISPROVED, session.name(), agreed.block().height(), ids, proven);
        Sql.change(
                connection,
                "DELETE FROM network_flows WHERE network = ? AND transaction_id = ANY (?)",
                session.name(),
                ids);
    }

    /** A Bitcoin output that is too small for a deposit gets no row, and is never spent. */
    private Block withoutDust(final Block block, final Map<String, Long> accounts) {
        if (block.coins().isEmpty()) {
            return block;
        }
        final long minimum = session.settings().coin().minimumOutputUnits();
        return new Block(
                block.height(),
                block.hash(),
                block.parent(),
                block.arrivals(),
                block.changes().stream()
                        .filter(each -> each.units().longValue() >= minimum || !accounts.containsKey(each.address()))
                        .toList(),
                block.coins().stream()
                        .filter(each -> each.units() >= minimum || !accounts.containsKey(each.address()))
                        .toList(),
                block.spent(),
                block.doubts(),
                block.coldTransactions());
    }
}
