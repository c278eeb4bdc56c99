package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A ledger adapter that writes a generated journal into a new database, and the loads that it can be given. */
final class MeasuredLedger implements AutoCloseable {
    /** The unread events that keep the adapter busy for longer than a tick. */
    private static final long BACKLOG_EVENTS = 20_000;

    private static final long STALL_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long LONE_POLL_NS = TimeUnit.MICROSECONDS.toNanos(20);

    final StepTimes steps = new StepTimes();
    final GeneratedJournal journal;

    /** The benchmark's own connection, which stays open because starting a server process costs CPU time. */
    final Connection connection;

    private final LedgerAdapter adapter;

    MeasuredLedger(
            final BenchmarkPostgres postgres,
            final String database,
            final GeneratedJournal journal,
            final Settings settings)
            throws SQLException {
        this.journal = journal;
        postgres.createDatabase(database);
        connection = postgres.connect(database);
        final LedgerContext context = new LedgerContext();
        context.members = MemberEndpoints.parse("127.0.0.1", 9000);
        context.statusPort = 0;
        context.postgres.port = postgres.port();
        context.postgres.database = database;
        context.postgres.user = "postgres";
        context.maxBatchRows = settings.count("BATCH_ROWS", context.maxBatchRows, 1);
        adapter = journal.frames().launch(context, steps);
    }

    /** Shows a number of prepared ticks, each at its time. */
    void pace(final long ticks) {
        final long startNs = System.nanoTime();
        for (long tick = 1; tick <= ticks; tick++) {
            final long dueNs = startNs + tick * GeneratedJournal.TICK_NS;
            while (System.nanoTime() - dueNs < 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            journal.showNext();
        }
    }

    /** Shows prepared ticks as fast as the adapter reads them, until they or the time are used up. */
    void saturate(final long durationNs) {
        final long startNs = System.nanoTime();
        while (journal.hasHidden() && System.nanoTime() - startNs < durationNs) {
            final long limit = adapter.health().receivedSequence() + BACKLOG_EVENTS;
            while (journal.hasHidden() && journal.shown().sequence() < limit) {
                journal.showNext();
            }
            LockSupport.parkNanos(GeneratedJournal.TICK_NS);
        }
    }

    /** Waits until all that is shown is committed. It asks for the last batch, as a waiting reader does. */
    void catchUp() throws SQLException {
        final long sequence = journal.shown().sequence();
        long committed = adapter.committedSequence();
        long progressNs = System.nanoTime();
        while (committed < sequence) {
            if (adapter.health().receivedSequence() == sequence) {
                LedgerProgress.request(connection, sequence);
            }
            LockSupport.parkNanos(2 * GeneratedJournal.TICK_NS);
            if (adapter.committedSequence() > committed) {
                committed = adapter.committedSequence();
                progressNs = System.nanoTime();
            }
            requireProgress(progressNs);
        }
    }

    /** Shows one new order, and returns the time until it is committed for a reader that waits, in ns. */
    long timeLoneOrder() throws SQLException {
        journal.prepareLoneOrder();
        final long startNs = System.nanoTime();
        journal.showNext();
        LedgerProgress.request(connection, journal.shown().sequence());
        while (adapter.committedSequence() < journal.shown().sequence()) {
            requireProgress(startNs);
            LockSupport.parkNanos(LONE_POLL_NS);
        }
        return System.nanoTime() - startNs;
    }

    long transactions() {
        return adapter.health().writer().batchesWritten();
    }

    /** Checks that the released tables show every order and trade. */
    void requireComplete() throws SQLException {
        final long orders = Sql.number(connection, "SELECT count(*) FROM orders");
        final long trades = Sql.number(connection, "SELECT count(*) FROM trades");
        if (orders != journal.shown().orders() || trades != journal.shown().trades()) {
            throw new IllegalStateException(
                    "the ledger has " + orders + " orders and " + trades + " trades of " + journal.shown());
        }
    }

    @Override
    public void close() throws SQLException {
        adapter.close();
        connection.close();
    }

    private void requireProgress(final long sinceNs) {
        if (adapter.fault() != null) {
            throw adapter.fault();
        }
        if (System.nanoTime() - sinceNs > STALL_TIMEOUT_NS) {
            throw new IllegalStateException("the ledger has made no progress for a minute: " + adapter.health());
        }
    }
}
