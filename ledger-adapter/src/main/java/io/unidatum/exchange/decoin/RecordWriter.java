package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.ledger.fence.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes {@link TransferUpdates} to PostgreSQL in one transaction, then applies them in memory. Confined to one thread.
 */
final class RecordWriter {
    private static final Logger LOGGER = LoggerFactory.getLogger(RecordWriter.class);

    private final SettlementContext context;
    private final Database database;
    private final WalletBook book;
    private final TransferUpdates updates;
    private final SettlementCounts counts;
    private int failuresInARow;
    private String lastFailure;

    RecordWriter(
            final SettlementContext context,
            final Database database,
            final WalletBook book,
            final TransferUpdates updates,
            final SettlementCounts counts) {
        this.context = context;
        this.database = database;
        this.book = book;
        this.updates = updates;
        this.counts = counts;
    }

    /** Returns the number of transfers that have failed since the last accepted one. */
    int failuresInARow() {
        return failuresInARow;
    }

    /** Returns the reason for the last transfer failure; null if there was none. */
    String lastFailure() {
        return lastFailure;
    }

    boolean hasUpdates() {
        return !updates.isEmpty();
    }

    /** Writes the pending updates in their own transaction, and returns the work count. */
    int flush(final long nowMs) throws SQLException {
        if (updates.isEmpty()) {
            return 0;
        }
        final int work = database.byIndex(connection -> write(connection, nowMs));
        apply();
        return work;
    }

    /** Writes the pending updates and returns the work count. Call {@link #apply} after the commit. */
    int write(final Connection connection, final long nowMs) throws SQLException {
        if (updates.isEmpty()) {
            return 0;
        }
        at(!updates.accepted().isEmpty(), SettlementStep.AFTER_POST);
        at(!updates.confirmed().isEmpty(), SettlementStep.BEFORE_CONFIRMATION_COMMIT);
        TransferRecords.accepted(connection, updates.accepted());
        for (final OpenTransfer transfer : updates.stuck()) {
            TransferRecords.stuck(connection, transfer, nowMs);
        }
        for (final Map.Entry<OpenTransfer, String> entry : updates.failed().entrySet()) {
            TransferRecords.failed(connection, entry.getKey(), entry.getValue(), nowMs);
        }
        TransferRecords.confirmed(connection, updates.confirmed(), nowMs);
        final Map<Integer, Long> amounts = new HashMap<>();
        long height = -1;
        for (final Map.Entry<OpenTransfer, Long> entry : updates.confirmed().entrySet()) {
            final OpenTransfer transfer = entry.getKey();
            if (transfer.recipient() != null) {
                amounts.merge(transfer.recipient().id(), transfer.amount(), Long::sum);
            }
            if (transfer.sender() != null) {
                amounts.merge(transfer.sender().id(), -transfer.spend(), Long::sum);
            }
            height = Math.max(height, entry.getValue());
        }
        if (height >= 0) {
            WalletRecords.add(connection, amounts);
            Control.nodeHeight(connection, height);
        }
        BatchRecords.advance(connection, updates.batchIds(), nowMs);
        at(true, SettlementStep.BEFORE_FINDINGS_COMMIT);
        return 1;
    }

    /** Applies the committed updates in memory. */
    void apply() {
        at(!updates.accepted().isEmpty(), SettlementStep.AFTER_ACCEPTANCE_COMMIT);
        at(!updates.confirmed().isEmpty(), SettlementStep.AFTER_CONFIRMATION_COMMIT);
        take();
        counts.written(updates);
        updates.clear();
    }

    private void take() {
        for (final OpenTransfer transfer : updates.accepted()) {
            transfer.state(OpenTransfer.State.PENDING);
            failuresInARow = 0;
        }
        for (final OpenTransfer transfer : updates.stuck()) {
            transfer.state(OpenTransfer.State.STUCK);
            LOGGER.error(
                    "transfer={} tx={} has been pending for more than {} ms: check that the node still makes blocks, "
                            + "and that its mempool does not hold more than a block's cap",
                    transfer.id(),
                    transfer.txId(),
                    context.stuckAfterMs);
        }
        updates.failed().forEach((transfer, detail) -> {
            book.fail(transfer);
            failuresInARow++;
            lastFailure = detail;
        });
        updates.confirmed().keySet().forEach(book::confirm);
    }

    private void at(final boolean reached, final SettlementStep step) {
        if (reached) {
            context.crashPoints.at(step);
        }
    }
}
