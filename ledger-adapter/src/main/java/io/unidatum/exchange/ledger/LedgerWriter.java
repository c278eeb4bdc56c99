package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.flywaydb.core.api.FlywayException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches to PostgreSQL. After a failure it keeps the batches and retries with capped exponential back-off. The
 * stored position then shows whether an interrupted commit took effect. Calls block, so the writer has its own thread.
 * {@link #state()} is thread safe.
 */
final class LedgerWriter implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(LedgerWriter.class);

    /** The SQL states of a connection that fails, is refused, or meets a server that is starting or stopping. */
    private static final String CONNECTION_FAILURE = "(08|28|53|57P).*";

    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STANDBY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final LedgerStore store;
    private final LayoutSwitch layout;
    private final BatchExchange exchange;
    private final FaultListener faults;
    private final Terms terms;
    private final long takeOverMs;
    private final BooleanSupplier isConfirmed;
    private final Runnable onActive;
    private final LongConsumer onCommitted;
    private final NanoClock clock;
    private final EpochClock epochClock;
    /** The current term; null while another adapter is active or PostgreSQL is unavailable. */
    private Term term;

    private JournalPoint committed;
    /** Set while this adapter is a standby, so that the stored position is expected to move. */
    private boolean isFollowing;

    private boolean isAnnounced;
    private long pauseNs = FIRST_PAUSE_NS;
    private long notBeforeNs;
    private long lastResponseNs;
    private volatile WriterState state = WriterState.INITIAL;

    /**
     * Creates a writer.
     *
     * @param terms updated when this adapter becomes active or steps down.
     * @param takeOverMs the time after the active adapter's last lease renewal at which this one takes over.
     * @param isConfirmed whether the database is known to hold the leader's history.
     * @param onActive run after each promotion, once the database's history is confirmed.
     * @param onCommitted called with the sequence after each commit; must not block.
     */
    LedgerWriter(
            final LedgerStore store,
            final BatchExchange exchange,
            final FaultListener faults,
            final Terms terms,
            final long takeOverMs,
            final BooleanSupplier isConfirmed,
            final Runnable onActive,
            final LongConsumer onCommitted,
            final NanoClock clock,
            final EpochClock epochClock) {
        this.store = store;
        this.exchange = exchange;
        this.faults = faults;
        this.terms = terms;
        this.takeOverMs = takeOverMs;
        this.isConfirmed = isConfirmed;
        this.onActive = onActive;
        this.onCommitted = onCommitted;
        this.clock = clock;
        this.epochClock = epochClock;
        layout = new LayoutSwitch(store, clock);
        notBeforeNs = clock.nanoTime();
    }

    @Override
    public void onStart() {
        exchange.registerWriter();
    }

    @Override
    public int doWork() {
        if (faults.isFaulted()) {
            disconnect();
            return 0;
        }
        try {
            return term == null ? activate() : write();
        } catch (final SQLException | FlywayException ex) {
            onPostgresDown(ex);
            return 0;
        } catch (final RuntimeException ex) {
            faults.onFault(
                    ex instanceof LedgerFault fault ? fault : new LedgerFault("The ledger adapter failed: " + ex, ex));
            return 0;
        }
    }

    @Override
    public String roleName() {
        return "ledger-writer";
    }

    @Override
    public void onClose() {
        disconnect();
    }

    /** Returns a snapshot of the writer's state. Thread safe. */
    WriterState state() {
        return state;
    }

    /** Reports on the switch to the compact layout. Thread safe. */
    HealthSection layout() {
        return layout;
    }

    /** Whether the writer is active and has nothing to do until the next batch or ping. Writer thread only. */
    boolean awaitsBatch() {
        return term != null && isAnnounced && exchange.peek() == null;
    }

    private int activate() throws SQLException {
        if (clock.nanoTime() - notBeforeNs < 0) {
            return 0;
        }
        state = state.busySince(epochClock.time());
        if (!store.isOpen()) {
            store.open(this::onMigration, problem -> state = state.down(problem));
        }
        if (!store.tryLock()) {
            if (store.terminateOwnHolder()) {
                LOGGER.warn("event=ledger_session_ended message=\"PostgreSQL kept a connection of this adapter that"
                        + " had broken, and with it the lock\"");
                notBeforeNs = clock.nanoTime() + FIRST_PAUSE_NS;
                return 1;
            }
            if (state.role() != WriterState.Role.STANDBY) {
                LOGGER.info("event=ledger_standby message=\"another ledger adapter writes; waiting for it to end\"");
            }
            state = state.standby(epochClock.time());
            layout.onStandby();
            if (store.terminateExpiredHolder(takeOverMs)) {
                LOGGER.warn(
                        "event=ledger_takeover message=\"the active ledger adapter has been silent for {} ms: its"
                                + " connections were ended\"",
                        takeOverMs);
            }
            readAhead();
            notBeforeNs = clock.nanoTime() + STANDBY_PAUSE_NS;
            return 0;
        }
        final long token = store.promote(terms.supersededToken());
        resume(store.load());
        layout.onActive();
        isFollowing = false;
        term = terms.begin(token);
        pauseNs = FIRST_PAUSE_NS;
        onResponse();
        LOGGER.info("event=ledger_active token={} sequence={}", token, committed.sequence());
        isAnnounced = false;
        announceOnceConfirmed();
        return 1;
    }

    /**
     * Delays the companions until the history is confirmed: the tables may hold withdrawals that the cluster has lost.
     */
    private void announceOnceConfirmed() {
        if (!isAnnounced && (committed.sequence() == 0 || isConfirmed.getAsBoolean())) {
            isAnnounced = true;
            onActive.run();
            // Publish the stored sequence now, so that readers do not have to wait for the next commit.
            onCommitted.accept(committed.sequence());
        }
    }

    private void onMigration(final String name) {
        LOGGER.info("event=ledger_migration name=\"{}\"", name);
        state = state.down("the tables are being migrated: " + name);
    }

    /**
     * Keeps a standby warm. It follows the journal and discards the batches that the active adapter has committed, so
     * it is already connected and caught up when it is promoted.
     */
    private void readAhead() throws SQLException {
        isFollowing = true;
        if (committed == null) {
            final StartPoint start = store.loadReadOnly();
            if (start != null) {
                reload(start);
            }
            return;
        }
        final JournalBatch batch = exchange.peek();
        if (batch == null) {
            return;
        }
        if (batch.origin() != exchange.startPoint()) {
            exchange.release();
        } else if (batch.end().sequence() <= store.reached()) {
            committed = batch.end();
            exchange.release();
        }
    }

    /** Ends the term after a higher token was found in the database or reported by the gate. */
    private void stepDown() {
        LOGGER.warn("event=ledger_step_down token={} message=\"another adapter was promoted\"", term.token());
        disconnect();
        state = state.standby(epochClock.time());
        notBeforeNs = clock.nanoTime() + STANDBY_PAUSE_NS;
    }

    /** Resumes from the stored position, and restarts the follower only if that position is unexpected. */
    private void resume(final StartPoint loaded) {
        final JournalPoint stored = loaded.stored();
        final JournalBatch batch = exchange.peek();
        if (batch != null && batch.origin() == exchange.startPoint() && stored.equals(batch.end())) {
            LOGGER.info("event=commit_confirmed sequence={}", stored.sequence());
            committed = stored;
            exchange.release();
        } else if (!stored.equals(committed)) {
            reload(loaded);
        }
    }

    private void reload(final StartPoint loaded) {
        if (committed != null && !isFollowing) {
            LOGGER.warn(
                    "event=position_moved expected={} stored={} message=\"reading the journal again from there\"",
                    committed.sequence(),
                    loaded.stored().sequence());
            state = state.reloaded();
        }
        committed = loaded.stored();
        exchange.startFrom(loaded);
    }

    private int write() throws SQLException {
        if (terms.supersededToken() > term.token()) {
            stepDown();
            return 1;
        }
        announceOnceConfirmed();
        final JournalBatch batch = exchange.peek();
        if (batch == null) {
            layout.poll();
            if (clock.nanoTime() - lastResponseNs > PING_INTERVAL_NS) {
                state = state.busySince(epochClock.time());
                store.ping();
                if (store.isNewest(term.token())) {
                    onResponse();
                } else {
                    stepDown();
                }
            }
            return 0;
        }
        if (batch.origin() != exchange.startPoint()) {
            exchange.release();
            return 1;
        }
        state = state.busySince(epochClock.time());
        layout.onBatch(batch);
        layout.poll();
        final long startNs = clock.nanoTime();
        if (store.write(exchange.peekForWriting(), term.token())) {
            exchange.wrote(clock.nanoTime() - startNs);
            committed = batch.end();
            state = state.wrote(batch.rows(), batch.lastTimeNs());
            exchange.release();
            onCommitted.accept(committed.sequence());
        } else if (store.isNewest(term.token())) {
            reload(store.load());
            layout.onActive();
        } else {
            stepDown();
            return 1;
        }
        onResponse();
        return 1;
    }

    private void onResponse() {
        lastResponseNs = clock.nanoTime();
        state = state.active(committed, epochClock.time());
    }

    private void onPostgresDown(final Exception cause) {
        disconnect();
        notBeforeNs = clock.nanoTime() + pauseNs;
        pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
        final String problem = String.valueOf(unwrapOutage(cause).getMessage()).strip();
        if (!problem.equals(state.problem())) {
            LOGGER.warn("event=postgres_down message=\"{}\"", problem);
        }
        state = state.down(problem);
    }

    /** Flyway wraps a failed connection in a report of many lines, which adds nothing to the driver's message. */
    private static Exception unwrapOutage(final Exception failure) {
        return failure instanceof FlywayException
                        && failure.getCause() instanceof SQLException cause
                        && String.valueOf(cause.getSQLState()).matches(CONNECTION_FAILURE)
                ? cause
                : failure;
    }

    private void disconnect() {
        term = null;
        terms.end();
        store.close();
    }
}
