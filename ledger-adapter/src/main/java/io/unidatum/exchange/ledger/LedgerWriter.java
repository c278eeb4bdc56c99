package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches to PostgreSQL. After a failure it keeps the batches and retries with capped exponential back-off. The
 * stored position then shows whether an interrupted commit took effect. Calls block, so the writer has its own thread.
 * {@link #state()} is thread safe.
 */
public final class LedgerWriter implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(LedgerWriter.class);

    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STANDBY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long PING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final LedgerStore store;
    private final UpgradeGate gate;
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
            final UpgradeGate gate,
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
        this.gate = gate;
        this.exchange = exchange;
        this.faults = faults;
        this.terms = terms;
        this.takeOverMs = takeOverMs;
        this.isConfirmed = isConfirmed;
        this.onActive = onActive;
        this.onCommitted = onCommitted;
        this.clock = clock;
        this.epochClock = epochClock;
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
        } catch (final SQLException ex) {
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
    public WriterState state() {
        return state;
    }

    /** Whether the writer is active and has nothing to do until the next batch or ping. Writer thread only. */
    boolean awaitsBatch() {
        return term != null && isAnnounced && exchange.peek() == null;
    }

    private int activate() throws SQLException {
        if (clock.nanoTime() - notBeforeNs < 0) {
            return 0;
        }
        if (!store.isOpen() && !gate.pass(this::onMigration)) {
            awaitUpgrade();
            return 0;
        }
        state = state.busySince(epochClock.time());
        if (!store.isOpen()) {
            store.open();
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

    private void awaitUpgrade() {
        if (!state.awaitsUpgrade()) {
            LOGGER.warn("event=ledger_awaits_upgrade message=\"{}\"", UpgradeWindow.AWAITS_UPGRADE);
        }
        state = state.awaitingUpgrade(epochClock.time());
        notBeforeNs = clock.nanoTime() + STANDBY_PAUSE_NS;
    }

    private void onMigration(final String step) {
        LOGGER.info("event=ledger_migration message=\"{}\"", step);
        state = state.down(step);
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
        final long startNs = clock.nanoTime();
        if (store.write(exchange.peekForWriting(), term.token())) {
            exchange.wrote(clock.nanoTime() - startNs);
            committed = batch.end();
            state = state.wrote(batch.rows(), batch.lastTimeNs());
            exchange.release();
            onCommitted.accept(committed.sequence());
        } else if (store.isNewest(term.token())) {
            reload(store.load());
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

    private void onPostgresDown(final SQLException cause) {
        disconnect();
        notBeforeNs = clock.nanoTime() + pauseNs;
        pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
        final String problem = String.valueOf(cause.getMessage()).strip();
        if (!problem.equals(state.problem())) {
            LOGGER.warn("event=postgres_down message=\"{}\"", problem);
        }
        state = state.down(problem);
    }

    private void disconnect() {
        term = null;
        terms.end();
        store.close();
    }
}
