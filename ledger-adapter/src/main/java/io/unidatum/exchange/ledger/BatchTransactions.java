package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.rows.CandlePeriods;
import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.Partitions;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each batch in one transaction, which also advances the stored position on condition that it equals the batch's
 * start. Batches therefore commit in journal order, and of two writers that race, the slower one writes nothing.
 *
 * <p>While the ledger is behind, up to three connections take the batches in turn. New orders and trades are most of
 * the work and depend on no other row, so they are {@linkplain CopyAhead copied ahead}. Everything else waits for the
 * previous commit. One batch can thus commit while the next two are copied.
 *
 * <p>The wait for the previous commit happens in this process, so PostgreSQL cannot detect a deadlock: another session
 * may wait for a later transaction while it blocks an earlier one. Overlapping transactions therefore have a short lock
 * timeout. If PostgreSQL refuses anything, all of them are rolled back. The earliest batch is then written alone, which
 * either succeeds or reports the cause.
 *
 * <p>Not thread safe, except for {@link #abort}. An instance lasts as long as the writer's first connection.
 */
final class BatchTransactions implements AutoCloseable {
    /** The most batches that have a transaction at the same time. */
    static final int MAX_IN_FLIGHT = 3;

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
    private final List<ExtraConnection> extras;
    private final ExecutorService copyThreads = Daemons.pool("ledger-copy", MAX_IN_FLIGHT, MAX_IN_FLIGHT);
    private final int callTimeoutS;
    private final WriteStep.Listener steps;
    private final Partitions partitions = new Partitions();
    private final CandlePeriods candlePeriods = new CandlePeriods();

    /** The open transactions that overlap, in journal order; empty while batches are written one at a time. */
    private final Deque<CopyAhead> copies = new ArrayDeque<>();

    /** Opens further connections from the data source when it needs them. The caller keeps ownership of the first. */
    BatchTransactions(
            final Connection first,
            final DataSource dataSource,
            final int callTimeoutS,
            final WriteStep.Listener steps) {
        this.first = first;
        extras = Stream.generate(() -> new ExtraConnection(dataSource))
                .limit(MAX_IN_FLIGHT - 1)
                .toList();
        this.callTimeoutS = callTimeoutS;
        this.steps = steps;
    }

    /** See {@link LedgerStore#write}. Afterwards, later batches may have open transactions on any connection. */
    boolean write(final List<JournalBatch> batches, final long token) throws SQLException {
        final JournalBatch batch = batches.get(0);
        if (!copies.isEmpty() && copies.getFirst().batch != batch) {
            endOverlap();
        }
        startCopies(batches);
        if (copies.isEmpty()) {
            return transact(first, batch, token);
        }
        final CopyAhead copy = copies.getFirst();
        final boolean isWritten;
        try {
            copy.await();
            // A trigger may have been created since the connection opened. From now on, the copy's locks prevent new
            // ones.
            Sql.execute(copy.connection, ExtraConnection.REFUSE_TRIGGERS);
            isWritten = transact(copy.connection, batch, token);
        } catch (final SQLException ex) {
            if (!PostgresAccess.isRefusal(ex, copy.connection)) {
                throw ex;
            }
            return writeAlone(batch, token, ex);
        }
        copies.removeFirst();
        if (!isWritten || copies.isEmpty()) {
            endOverlap();
        }
        return isWritten;
    }

    /** Rolls back whatever has been copied ahead, so that the first connection is free for other work. */
    void endOverlap() throws SQLException {
        while (!copies.isEmpty()) {
            copies.getFirst().rollBack();
            copies.removeFirst();
        }
        extras.forEach(ExtraConnection::close);
    }

    /** Unblocks a hung call on the extra connections. Thread safe. */
    void abort() {
        extras.forEach(ExtraConnection::abort);
    }

    @Override
    public void close() {
        if (!copies.isEmpty()) {
            // A copying thread may be in the middle of a call on any connection.
            PostgresAccess.abort(first);
            abort();
        }
        copyThreads.shutdownNow();
        extras.forEach(ExtraConnection::close);
    }

    /** Starts copying as many of the waiting batches as can overlap. A batch without an overlap is not copied ahead. */
    private void startCopies(final List<JournalBatch> batches) {
        if (copies.isEmpty() && canOverlap(batches, 1) && extras.get(0).request() != null) {
            startCopy(batches.get(0), first);
        }
        while (!copies.isEmpty() && canOverlap(batches, copies.size())) {
            final Connection connection = freeConnection();
            if (connection == null) {
                return;
            }
            startCopy(batches.get(copies.size()), connection);
        }
    }

    /**
     * Whether the batch at an index can overlap its predecessor. New partitions change the tables,
     * which a transaction that is already open would block or fail to see.
     */
    private boolean canOverlap(final List<JournalBatch> batches, final int index) {
        return index < batches.size()
                && batches.get(index).orders.hasNew()
                && partitions.existFor(batches.get(index - 1).days())
                && partitions.existFor(batches.get(index).days());
    }

    /** Returns a connection without an open transaction; null if there is none. */
    private Connection freeConnection() {
        if (isFree(first)) {
            return first;
        }
        for (final ExtraConnection extra : extras) {
            final Connection connection = extra.request();
            if (connection == null || isFree(connection)) {
                return connection;
            }
        }
        return null;
    }

    private boolean isFree(final Connection connection) {
        return copies.stream().noneMatch(copy -> copy.connection == connection);
    }

    private void startCopy(final JournalBatch batch, final Connection connection) {
        copies.addLast(new CopyAhead(batch, connection, copies.peekLast(), copyThreads, callTimeoutS));
    }

    private boolean writeAlone(final JournalBatch batch, final long token, final SQLException refusal)
            throws SQLException {
        LOGGER.info(
                "event=ledger_overlap_ended message=\"writing a batch alone after: {}\"",
                refusal.getMessage().lines().findFirst().orElse(""));
        endOverlap();
        partitions.clear();
        candlePeriods.clear();
        return transact(first, batch, token);
    }

    private boolean transact(final Connection connection, final JournalBatch batch, final long token)
            throws SQLException {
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
        partitions.ensure(connection, batch.days());
        batch.reference.write(connection);
        if (copies.isEmpty()) {
            batch.orders.writeNew(connection);
        }
        batch.orders.writeChanges(connection, partitions);
        steps.reached(WriteStep.AFTER_ORDERS);
        if (copies.isEmpty()) {
            batch.writeTrades(connection);
        }
        batch.ledger.write(connection);
        steps.reached(WriteStep.AFTER_LEDGER);
        batch.writeRecords(connection);
        batch.balances.write(connection);
        batch.positions.write(connection);
        batch.candles.write(connection);
        candlePeriods.sumUp(connection, batch.lastTimeNs());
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
