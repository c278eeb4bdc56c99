package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.GateAccess;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.TermEndedException;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.health.SettlementHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settlement's duty cycle: it loads the records, runs a {@link SettlementSession}, and handles stops and resumes. After
 * a failure it waits, then reloads its state from PostgreSQL. {@link #health()} is thread safe; unless noted, other
 * methods are for the agent's thread.
 */
public final class SettlementAgent implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(SettlementAgent.class);
    private static final long HEALTH_INTERVAL_MS = 200;

    /** At rest, only polls are timed. They are late by at most this fraction of their interval. */
    private static final int WAKE_UPS_PER_POLL = 4;

    private final SettlementContext context;
    private final DataSource dataSource;
    private final Terms terms;
    private final DecoinNodeClient client;
    private final SettlementCounts counts = new SettlementCounts();
    private final JournalTail tail;
    private final Wakeup wakeup;
    private final AtomicLong committed = new AtomicLong(-1);
    private Database database;
    private Term term;
    private CompletableFuture<String> announcement;
    private SettlementLock lock;
    private SettlementSession session;
    private boolean stopped;
    private boolean failed;
    private long retryAtMs;
    private long nextCheckMs;
    private long nextHealthMs;
    private volatile SettlementHealth health = SettlementHealth.waiting("it is starting");

    /**
     * Creates the agent without connecting.
     *
     * @param dataSource the migrated database. The agent keeps one connection open, and borrows another for each
     *     transaction.
     * @param terms the adapter's terms. Nothing is written or posted without a current term.
     */
    public SettlementAgent(final SettlementContext context, final DataSource dataSource, final Terms terms) {
        this(context, dataSource, terms, new JournalTail());
    }

    SettlementAgent(
            final SettlementContext context, final DataSource dataSource, final Terms terms, final JournalTail tail) {
        this.tail = tail;
        wakeup = tail.wakeup();
        this.context = context;
        this.dataSource = dataSource;
        this.terms = terms;
        client = new DecoinNodeClient(
                context.nodeUrl,
                Duration.ofMillis(context.requestTimeoutMs),
                wakeup::signal,
                context.gateUrl == null ? null : new GateAccess(context.gateUrl, context.gateSecret));
    }

    /** Returns the latest {@code /health} report, which is refreshed several times a second. */
    public SettlementHealth health() {
        return health;
    }

    /** Reports that the ledger has committed up to a sequence. Thread safe and non-blocking. */
    public void onCommitted(final long sequence) {
        committed.set(sequence);
        tail.onCommitted(sequence);
    }

    /** Returns the listener that must be given the journal. Without it, each window reads all balances. Thread safe. */
    public DecListener decListener() {
        return tail;
    }

    /** {@return an idle strategy that ends its pauses when there is something to do} */
    Wakeup wakeup() {
        return wakeup;
    }

    @Override
    public String roleName() {
        return "settlement";
    }

    @Override
    public int doWork() {
        final long nowMs = context.clock.time();
        try {
            return session == null ? open(nowMs) : run(nowMs);
        } catch (final SQLException ex) {
            fail(nowMs, "PostgreSQL: " + ex.getMessage());
        } catch (final IOException | IllegalStateException ex) {
            fail(nowMs, ex.getMessage());
        } catch (final RuntimeException ex) {
            LOGGER.error("settlement restarts from its records", ex);
            fail(nowMs, String.valueOf(ex));
        }
        return 1;
    }

    /** Closes without flushing. As after a crash, the next start recovers unrecorded outcomes from the node. */
    @Override
    public void onClose() {
        client.close();
        release();
    }

    private int open(final long nowMs) throws SQLException, IOException {
        final Term now = terms.current().orElse(null);
        if (now == null) {
            term = null;
            announcement = null;
            health = SettlementHealth.waiting("this ledger adapter is not the active one");
            return 0;
        }
        if (nowMs < retryAtMs && now == term) {
            return 0;
        }
        if (now != term) {
            term = now;
            database = new Database(dataSource, now);
            announcement = null;
        }
        if (lock == null) {
            lock = SettlementLock.tryAcquire(dataSource);
            if (lock == null) {
                retryAtMs = nowMs + context.retryMs;
                health = SettlementHealth.waiting("another ledger adapter settles on this database");
                return 0;
            }
        }
        return isAnnounced(nowMs) ? load(nowMs) : 0;
    }

    /** Announces the term to the gate before the records are loaded, so that earlier terms can no longer post. */
    private boolean isAnnounced(final long nowMs) {
        if (announcement == null) {
            announcement = client.announce(term.token());
        }
        if (!announcement.isDone()) {
            return false;
        }
        final String refusal = announcement.join();
        if (!refusal.isEmpty()) {
            announcement = null;
            retryAtMs = nowMs + context.retryMs;
            health = SettlementHealth.waiting(refusal);
            LOGGER.warn("settlement waits: {}", refusal);
            yieldTo(client.greatestToken());
        }
        return refusal.isEmpty();
    }

    /** Steps down if the gate has seen a higher token: another adapter is active, or the database was restored. */
    private void yieldTo(final long token) {
        if (token > term.token()) {
            LOGGER.warn("settlement of term {} ends: the gate has seen term {}", term.token(), token);
            terms.superseded(token);
        }
    }

    private int load(final long nowMs) throws SQLException, IOException {
        retryAtMs = nowMs + context.retryMs;
        session = SettlementSession.load(context, database, client, signer(), counts, tail);
        stopped = session.guard().verdict() != null;
        failed = false;
        LOGGER.info(
                "settlement node={} chain={} openTransfers={} developmentFunding={} stopped={}",
                client.url(),
                session.control().chain(),
                session.book().open().size(),
                context.developmentFunding,
                stopped);
        return 1;
    }

    private TransferSigner signer() throws IOException {
        if (context.signer != null) {
            return context.signer;
        }
        return new TransferSigner(
                MasterSeed.load(context.seedFile),
                context.oldSeedFile == null || !Files.exists(context.oldSeedFile)
                        ? List.of()
                        : MasterSeed.loadAll(context.oldSeedFile));
    }

    private int run(final long nowMs) throws SQLException, IOException {
        if (failed) {
            // Reload only when no post is in flight, since a new session could not determine its outcome.
            if (!session.inFlight() && nowMs >= retryAtMs) {
                session = null;
            }
            return 0;
        }
        yieldTo(client.greatestToken());
        if (!terms.isCurrent(term)) {
            throw new TermEndedException(term.token());
        }
        int work = session.doWork(nowMs, committed.get());
        if (session.isWindowNear(nowMs)) {
            wakeup.reset();
        } else if (session.isAtRest(nowMs)) {
            wakeup.restFor(context.pollMs / WAKE_UPS_PER_POLL);
        }
        if (session.guard().verdict() != null && !stopped) {
            final String verdict = session.guard().verdict();
            onStopped(verdict);
            database.change(connection -> Control.stop(connection, verdict));
        }
        if (nowMs >= nextCheckMs) {
            nextCheckMs = nowMs + context.retryMs;
            work += check(nowMs);
        }
        if (session != null && nowMs >= nextHealthMs) {
            nextHealthMs = nowMs + Math.min(HEALTH_INTERVAL_MS, context.pollMs);
            health = SettlementHealthReporter.report(context, session);
        }
        return work;
    }

    private int check(final long nowMs) throws SQLException, IOException {
        if (!lock.isHeld()) {
            throw new SQLException("the connection that held the settlement lock was lost");
        }
        final Control control = database.unfenced().transact(Control::load);
        if (!stopped && control.stopReason() != null) {
            LOGGER.warn("settlement was stopped by an operator: {}", control.stopReason());
            session.guard().stop(control.stopReason());
            stopped = true;
        }
        if (!stopped && control.awaitsAudit() && session.isReady()) {
            database.change(Control::audited);
        }
        if (!stopped || session.inFlight() || control.resume() == null) {
            return 0;
        }
        LOGGER.warn("settlement was told to resume: {}", control.resume());
        final String blocker =
                switch (control.resume()) {
                    case CONTINUE, NEW_CHAIN -> new Resumption(client, database, control, session.book(), nowMs).run();
                    case SHOW, ADOPT ->
                        context.recovery.run(
                                new RecoveryContext(control, database, client, signer()),
                                control.resume() == Control.Resume.ADOPT);
                };
        if (blocker == null) {
            session = null;
            retryAtMs = 0;
        } else {
            session.guard().stayStopped(blocker);
            onStopped(blocker);
            database.change(connection -> Control.stayStopped(connection, blocker));
        }
        return 1;
    }

    private void onStopped(final String reason) {
        stopped = true;
        LOGGER.error(
                "settlement has stopped, trading continues: {}. See "
                        + "'exchange manual settlement#when-settlement-has-stopped'",
                reason);
    }

    private void fail(final long nowMs, final String message) {
        LOGGER.warn("settlement waits and tries again: {}", message);
        health = SettlementHealth.waiting(message);
        announcement = null;
        retryAtMs = nowMs + context.retryMs;
        failed = true;
        release();
    }

    private void release() {
        if (lock != null) {
            try {
                lock.close();
            } catch (final SQLException ex) {
                LOGGER.debug("the settlement lock was lost with its connection", ex);
            }
            lock = null;
        }
    }
}
