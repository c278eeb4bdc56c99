package io.unidatum.exchange.ledger;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.ledger.cluster.AdapterClient;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.migration.UpgradeReport;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.LedgerHealth;
import io.unidatum.exchange.runtime.trace.Tracing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the journal and writes each event to PostgreSQL exactly once. Launching does not wait for PostgreSQL or the
 * cluster: the adapter connects in the background and reports its state in {@code /health}. A fault that would corrupt
 * the ledger stops it permanently; see {@link LedgerContext#faultHandler}.
 */
public final class LedgerAdapter implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LedgerAdapter.class);

    private static final String COMPONENT = "ledger-adapter";

    private static final long HAND_OVER_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** How often to check whether an acknowledgement is due. */
    private static final long ACKNOWLEDGER_PARK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long the lease's thread sleeps while it has no connection to listen on. */
    private static final long LEASE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** If closing the writer takes longer than this, its PostgreSQL connections are aborted. */
    private static final int CLOSE_TIMEOUT_MS = 3_000;

    private final FaultListener faults;
    private final Terms terms;
    private final LedgerStore store;
    private final LedgerWriter writer;
    private final LedgerHealthReporter health;
    private final Metrics metrics;
    private final Tracing tracing;
    private final List<LedgerCompanion> companions;
    private final AtomicBoolean companionsStarted = new AtomicBoolean();
    private final LedgerContext context;
    private final AgentRunner followerRunner;
    private final AgentRunner writerRunner;
    private final AgentRunner acknowledgerRunner;
    private final AgentRunner leaseRunner;
    private final CommandGateway cluster;
    private volatile HikariDataSource pool;
    private AutoCloseable driver;
    private AutoCloseable client;
    private StatusServer statusServer;

    private LedgerAdapter(
            final LedgerContext context,
            final JournalSource source,
            final IdleStrategy followerIdle,
            final LongConsumer onRestChanged,
            final WriteStep.Listener steps,
            final CommandGateway cluster) {
        this.context = context;
        this.cluster = cluster;
        terms = new Terms();
        faults = new FaultListener(context.faultHandler);
        companions = List.copyOf(context.companions);
        final BatchExchange exchange = new BatchExchange();
        final JournalFollower follower = new JournalFollower(
                source,
                exchange,
                context.maxBatchRows,
                new BatchPace(HAND_OVER_NS),
                new ReadPace(onRestChanged, System.nanoTime()),
                faults,
                SystemNanoClock.INSTANCE,
                decListener());
        tracing = Tracing.launch(COMPONENT, context.trace);
        store = new LedgerStore(context, steps, LedgerStore.LOCK_KEY, new CommitTrace(tracing));
        writer = new LedgerWriter(
                store,
                new UpgradeGate(context, source),
                exchange,
                faults,
                terms,
                context.takeOverMs,
                follower::isConfirmed,
                this::startCompanions,
                this::notifyCompanions,
                SystemNanoClock.INSTANCE,
                SystemEpochClock.INSTANCE);
        final JournalAcknowledger acknowledger = cluster == null
                ? null
                : new JournalAcknowledger(cluster, writer::state, follower::isVerified, SystemNanoClock.INSTANCE);
        health = new LedgerHealthReporter(
                writer, terms, follower, acknowledger, faults, companions, SystemEpochClock.INSTANCE);
        metrics = LedgerMetrics.of(COMPONENT, health::report);
        companions.forEach(companion -> companion.measure(metrics));
        followerRunner = runner(followerIdle, follower);
        writerRunner = runner(new WriterIdle(writer), writer);
        leaseRunner = runner(
                new SleepingIdleStrategy(LEASE_PARK_NS),
                new LedgerLease(
                        PostgresAccess.direct(context),
                        terms,
                        context.takeOverMs,
                        follower::hurry,
                        SystemNanoClock.INSTANCE));
        acknowledgerRunner =
                acknowledger == null ? null : runner(new SleepingIdleStrategy(ACKNOWLEDGER_PARK_NS), acknowledger);
    }

    /**
     * Starts the adapter's threads.
     *
     * @throws IllegalArgumentException if a setting is missing or wrong.
     * @throws UncheckedIOException if the status port cannot be bound.
     */
    public static LedgerAdapter launch(final LedgerContext context) {
        context.conclude();
        final ClientDriverContext ctx = context.driverContext();
        ctx.restNs = ReadPace.SHORT_REST_NS;
        final ClientDriver driver = ClientDriver.launch(ctx);
        AdapterClient client = null;
        final LedgerAdapter adapter;
        try {
            if (context.adapterKey != null) {
                client = AdapterClient.launch(context.clientContext(driver, context.adapterKey));
            }
            adapter = new LedgerAdapter(
                    context,
                    new ArchiveSource(context.members, driver.aeronDirectoryName(), context.ownHost),
                    driver.idle(),
                    driver::restFor,
                    WriteStep.Listener.NONE,
                    client);
        } catch (final RuntimeException ex) {
            CloseHelper.quietCloseAll(client, driver);
            throw ex;
        }
        adapter.client = client;
        adapter.driver = driver;
        return adapter.start();
    }

    /** Starts an adapter over any journal, for tests and benchmarks. */
    public static LedgerAdapter launch(
            final LedgerContext context, final JournalSource source, final WriteStep.Listener steps) {
        return launch(context, source, steps, null);
    }

    /** Starts an adapter over any journal and any cluster, for tests. */
    static LedgerAdapter launch(
            final LedgerContext context,
            final JournalSource source,
            final WriteStep.Listener steps,
            final CommandGateway cluster) {
        context.conclude();
        return new LedgerAdapter(context, source, context.idle.create(), restNs -> {}, steps, cluster).start();
    }

    /** The sequence of the last event that is known to be committed in PostgreSQL. Any thread may call this. */
    public long committedSequence() {
        return writer.state().committed().sequence();
    }

    /** Returns the fault that stopped the adapter, or null. Thread safe. */
    public LedgerFault fault() {
        return faults.fault();
    }

    /** Returns the body of {@code /health}. Thread safe. */
    public LedgerHealth health() {
        return health.report();
    }

    /** The port of {@code /health}. */
    public int statusPort() {
        return statusServer.port();
    }

    /** Stops at once: what is not committed yet will be read again from the journal. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(statusServer);
        // Close the client early, to unblock threads that are waiting for the cluster.
        CloseHelper.quietCloseAll(client);
        CloseHelper.quietCloseAll(acknowledgerRunner, leaseRunner);
        CloseHelper.quietCloseAll(companions);
        CloseHelper.quietClose(followerRunner);
        writerRunner.close(CLOSE_TIMEOUT_MS, thread -> store.abort());
        CloseHelper.quietCloseAll(pool, driver, metrics, tracing);
    }

    private LedgerAdapter start() {
        try {
            statusServer =
                    StatusServer.launch(context.bindHost, context.statusPort, COMPONENT, health::report, metrics);
            statusServer.serve(UpgradeReport.PATH, UpgradeReport.endpoint(PostgresAccess.direct(context)));
            companions.forEach(companion -> companion.serve(statusServer));
        } catch (final IOException ex) {
            close();
            throw new UncheckedIOException(
                    "cannot bind the ledger adapter's status address " + context.bindHost + ":" + context.statusPort
                            + ": choose another port",
                    ex);
        }
        AgentRunner.startOnThread(writerRunner);
        AgentRunner.startOnThread(followerRunner);
        AgentRunner.startOnThread(leaseRunner);
        if (acknowledgerRunner != null) {
            AgentRunner.startOnThread(acknowledgerRunner);
        }
        return this;
    }

    private DecListener decListener() {
        return companions.stream()
                .map(LedgerCompanion::decListener)
                .filter(listener -> listener != DecListener.NONE)
                .findFirst()
                .orElse(DecListener.NONE);
    }

    private void startCompanions() {
        if (!companions.isEmpty() && companionsStarted.compareAndSet(false, true)) {
            pool = PostgresAccess.pool(context);
            for (final LedgerCompanion companion : companions) {
                startCompanion(companion);
            }
        }
    }

    private void notifyCompanions(final long committed) {
        for (final LedgerCompanion companion : companions) {
            companion.onCommitted(committed);
        }
    }

    /** Logs a companion's failure to start, which must not stop the ledger. */
    private void startCompanion(final LedgerCompanion companion) {
        try {
            if (cluster != null) {
                companion.cluster(cluster);
            }
            companion.terms(terms);
            companion.start(pool);
        } catch (final RuntimeException ex) {
            LOGGER.error("event=companion_start name={} message=\"{}\"", companion.name(), ex.getMessage(), ex);
        }
    }

    private static AgentRunner runner(final IdleStrategy idle, final Agent agent) {
        return new AgentRunner(
                idle, error -> LOGGER.error("event=agent_error agent={}", agent.roleName(), error), null, agent);
    }
}
