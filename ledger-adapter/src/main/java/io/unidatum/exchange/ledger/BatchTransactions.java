package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each batch in one transaction, which also advances the stored position on condition that it equals the batch's
 * start. Batches therefore commit in journal order, and of two writers that race, the slower one writes nothing.
 *
 * <p>While the ledger is behind, two connections take alternate batches. New orders and trades are most of the work and
 * depend on no other row, so they are {@linkplain CopyAhead copied ahead}. Each of these tables takes one batch at a
 * time, which keeps its ids ascending on disk. Everything else waits for the previous commit.
 *
 * <p>That wait happens in this process, so PostgreSQL cannot detect a deadlock: a third session may wait for the later
 * transaction while it blocks the earlier one. Both transactions therefore have a short lock timeout. If PostgreSQL
 * refuses anything, both are rolled back. The earlier batch is then written alone, which either succeeds or reports the
 * cause.
 *
 * <p>Not thread safe, except for {@link #abort}. An instance lasts as long as the writer's first connection.
 */
final class BatchTransactions implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(BatchTransactions.class);
    private static final String MOVE = """
        WITH term AS MATERIALIZED (SELECT token FROM ledger_term WHERE token = ? FOR SHARE)
        UPDATE journal_position SET sequence = ?, position = ?, chain_hash = ?, frame_sequence = ?,
          frame_position = ?, frame_chain_hash = ?, journal_time = time_of_micros(?),
          committed_at = clock_timestamp()
        FROM term
        WHERE consumer = ? AND sequence = ? AND position = ? AND chain_hash = ?
        """;

    private final Connection first;
    private final SecondConnection second;
    private final ExecutorService copyThreads = Daemons.pool("ledger-copy", 2, 2);
    private final int callTimeoutS;
    private final WriteStep.Listener steps;
    private final Partitions partitions = new Partitions();
    private final CandlePeriods candlePeriods = new CandlePeriods();
    /** The layout of the last batch. There is no way back from the compact one. */
    private LedgerLayout layout = LedgerLayout.ORIGINAL;

    /** The copy of the batch that is being written; null if it was not copied ahead. */
    private CopyAhead current;

    /** The copy of the batch after that; null if there is none. */
    private CopyAhead next;

    /** Takes ownership of the second connection, but not of the first. */
    BatchTransactions(
            final Connection first,
            final SecondConnection second,
            final int callTimeoutS,
            final WriteStep.Listener steps) {
        this.first = first;
        this.second = second;
        this.callTimeoutS = callTimeoutS;
        this.steps = steps;
    }

    /** See {@link LedgerStore#write}. Afterwards, the next batch's transaction may be open on either connection. */
    boolean write(final JournalBatch batch, final JournalBatch following, final long token) throws SQLException {
        if (next != null && next.batch != batch) {
            endOverlap();
        }
        current = next;
        final Connection connection = current == null ? first : current.connection;
        next = prepareCopy(batch, following, connection);
        if (current == null && next == null) {
            return transact(first, batch, token);
        }
        final boolean isWritten;
        try {
            isWritten = transact(connection, batch, token);
        } catch (final SQLException ex) {
            if (!PostgresAccess.isRefusal(ex, connection)) {
                throw ex;
            }
            return writeAlone(batch, token, ex);
        }
        current = null;
        if (!isWritten || next == null) {
            endOverlap();
        }
        return isWritten;
    }

    /** Rolls back whatever has been copied ahead, so that the first connection is free for other work. */
    void endOverlap() throws SQLException {
        if (current != null) {
            current.rollBack();
            current = null;
        }
        if (next != null) {
            next.rollBack();
            next = null;
        }
        second.close();
    }

    /** Unblocks a hung call on the second connection. Thread safe. */
    void abort() {
        second.abort();
    }

    @Override
    public void close() {
        if (current != null || next != null) {
            // A copying thread may be in the middle of a call on either connection.
            PostgresAccess.abort(first);
            second.abort();
        }
        copyThreads.shutdownNow();
        second.close();
    }

    /**
     * Returns null unless the two batches can overlap. The switch of the layout and new partitions change the tables,
     * which a transaction that is already open would block or fail to see.
     */
    private CopyAhead prepareCopy(final JournalBatch batch, final JournalBatch following, final Connection inUse) {
        if (following == null
                || !following.orders.hasNew()
                || !layout.isCompact()
                || !partitions.existFor(batch.days())
                || !partitions.existFor(following.days())) {
            return null;
        }
        final Connection other = inUse == first ? second.request() : first;
        return other == null ? null : new CopyAhead(following, other, copyThreads, callTimeoutS);
    }

    private boolean writeAlone(final JournalBatch batch, final long token, final SQLException refusal)
            throws SQLException {
        LOGGER.info(
                "event=ledger_overlap_ended message=\"writing a batch alone after: {}\"",
                refusal.getMessage().lines().findFirst().orElse(""));
        endOverlap();
        first.rollback();
        partitions.clear();
        candlePeriods.clear();
        return transact(first, batch, token);
    }

    private boolean transact(final Connection connection, final JournalBatch batch, final long token)
            throws SQLException {
        if (current != null) {
            current.awaitOrders();
            onOrdersCopied();
            current.awaitAll();
            // A trigger may have been created since the connection opened. From now on, the copies' locks prevent new
            // ones.
            Sql.execute(connection, SecondConnection.REFUSE_TRIGGERS);
            onTradesCopied();
        } else if (next != null) {
            Sql.execute(connection, CopyAhead.LIMIT_LOCK_WAITS);
        }
        steps.reached(WriteStep.BEFORE_POSITION);
        if (!movePosition(connection, batch, token)) {
            connection.rollback();
            return false;
        }
        steps.reached(WriteStep.BEFORE_ROWS);
        writeRows(connection, batch);
        steps.reached(WriteStep.BEFORE_COMMIT);
        Sql.commit(connection);
        steps.reached(WriteStep.AFTER_COMMIT);
        return true;
    }

    /** Writes all rows that have not been copied ahead. */
    private void writeRows(final Connection connection, final JournalBatch batch) throws SQLException {
        if (!layout.isCompact()) {
            layout = LedgerLayout.read(connection);
        }
        partitions.ensure(connection, layout, batch.days());
        batch.reference.write(connection);
        if (current == null) {
            batch.orders.writeNew(connection, layout);
            onOrdersCopied();
        }
        batch.orders.writeChanges(connection, layout, partitions);
        steps.reached(WriteStep.AFTER_ORDERS);
        if (current == null) {
            batch.writeTrades(connection);
            onTradesCopied();
        }
        batch.ledger.write(connection, layout);
        steps.reached(WriteStep.AFTER_LEDGER);
        batch.writeRecords(connection);
        batch.balances.write(connection);
        batch.positions.write(connection);
        batch.candles.write(connection);
        candlePeriods.sumUp(connection, batch.lastTimeNs());
    }

    private void onOrdersCopied() {
        if (next != null) {
            next.startOrders(layout);
        }
    }

    private void onTradesCopied() {
        if (next != null) {
            next.startTrades();
        }
    }

    private static boolean movePosition(final Connection connection, final JournalBatch batch, final long token)
            throws SQLException {
        final JournalPoint end = batch.end();
        final JournalPoint lastFrame = batch.lastFrame();
        final JournalPoint start = batch.start();
        final int moved = Sql.change(
                connection,
                MOVE,
                token,
                end.sequence(),
                end.position(),
                end.chainHash(),
                lastFrame.sequence(),
                lastFrame.position(),
                lastFrame.chainHash(),
                Math.floorDiv(batch.lastTimeNs(), 1_000L),
                LedgerStore.CONSUMER,
                start.sequence(),
                start.position(),
                start.chainHash());
        return moved == 1;
    }
}
