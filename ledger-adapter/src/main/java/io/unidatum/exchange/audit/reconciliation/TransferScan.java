package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeBlock;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the DeCoin node has the latest confirmed transfers, newest first. It reads their blocks, since a lookup
 * by id makes the node scan its whole chain. The cursor is the last block that was checked.
 */
record TransferScan(RunScope scope, DecoinNodeClient node) implements Scan {
    private static final int FULL_TRANSFERS = 100_000;
    private static final int QUICK_TRANSFERS = 500;
    private static final String CONFIRMED = """
            SELECT block_height, tx_id FROM settlement_transfers
            WHERE chain = ? AND state = 'confirmed' AND block_height < ?
            ORDER BY block_height DESC FETCH FIRST (?) ROWS WITH TIES""";

    @Override
    public String name() {
        return "decoin transfers";
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) {
        progress.cursor = Long.MAX_VALUE;
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        final int limit = Math.min(QUICK_TRANSFERS, scope.size().rows());
        final List<Map.Entry<Long, String>> transfers = scope.read(connection -> Sql.list(
                connection,
                CONFIRMED,
                row -> Map.entry(row.getLong(1), row.getString(2)),
                DecoinRecords.chain(connection),
                progress.cursor,
                limit));
        final ScanFindings findings = new ScanFindings();
        long height = progress.cursor;
        Set<String> inBlock = Set.of();
        boolean isServed = true;
        for (final Map.Entry<Long, String> transfer : transfers) {
            if (transfer.getKey() != height) {
                height = transfer.getKey();
                final Optional<NodeBlock> block = DecoinComparison.await(node.blockWith(height, transfer.getValue()));
                inBlock = block.map(each -> Set.copyOf(each.transactionIds())).orElse(Set.of());
                isServed = block.map(NodeBlock::isServed).orElse(true);
            } else if (!isServed) {
                // One slow lookup suffices to show that the node has this block.
                continue;
            }
            findings.transfers++;
            if (!inBlock.contains(transfer.getValue())) {
                findings.add(Difference.of(
                        WalletScan.CHECK,
                        "transfer " + transfer.getValue(),
                        1,
                        0,
                        "the records have it in a block, the node does not"));
            }
        }
        progress.cursor = height;
        progress.findings.addAll(findings);
        return transfers.size() < limit
                || progress.findings.transfers >= (scope.isFull() ? FULL_TRANSFERS : QUICK_TRANSFERS);
    }
}
