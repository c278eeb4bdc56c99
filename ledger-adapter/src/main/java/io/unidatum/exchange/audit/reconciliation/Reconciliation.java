package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.Watchdog;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs quick reconciliations on a schedule, and gives the {@link FullRun} short turns between them. A new difference is
 * rechecked early, since it may be caused by funds in flight. Thread safe.
 */
public final class Reconciliation implements LedgerCompanion {
    private static final Logger LOGGER = LoggerFactory.getLogger(Reconciliation.class);
    private static final String RECORD = """
            INSERT INTO reconciliation_runs
              (started_at, finished_at, complete_history, sequence, balances, differences, problem, report)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)""";
    private static final long MAX_PAUSE_MS = 15_000;

    /**
     * The ratio of pause time to working time in a full run. The pauses leave PostgreSQL capacity for the ledger's
     * writes.
     */
    private static final int PAUSE_PER_TURN = 3;

    /**
     * A quick run postpones the rest of a scan after this time, so that a backlog does not delay the checks of the
     * blockchains.
     */
    private static final Duration QUICK_SCAN_LIMIT = Duration.ofSeconds(20);

    private static final long PAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);
    /** Single runs fail whenever a node restarts or a block has just arrived. */
    private static final int MAX_UNFINISHED_RUNS = 3;

    private static final long CLOSE_SECONDS = 5;

    /**
     * The time without progress after which a run is considered stuck. It is long because a mismatch on a network is
     * verified against that network's entire history.
     */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(30);

    private final Duration interval;
    private final RunSchedule schedule;
    private final URI nodeUrl;
    private final List<NetworkSettings> networks;
    private final AtomicLong runs = new AtomicLong();
    private final Instant launched = Instant.now();
    private final Watchdog watchdog = new Watchdog("reconciliation", STUCK_AFTER);
    private final Supplier<Set<String>> recoveredNetworks;
    private final boolean hasDemoBalances;
    private Term term;
    private SolvencyGuard guard;
    private CommandGateway cluster;
    private ScheduledExecutorService executor;
    private DecoinNodeClient node;
    private RunScope quickScope;
    private FullRun fullRun;
    private volatile Terms terms = Terms.always();
    private volatile Report last;
    private volatile int unfinishedRuns;
    private volatile FullRun.Turn lastTurn;

    /**
     * Creates the component without starting it.
     *
     * @param interval the delay between the end of one run and the start of the next; zero disables reconciliation.
     * @param nodeUrl the URL of the DeCoin node, or null if there is no DeCoin node.
     * @param networks the Bitcoin and EVM networks to reconcile.
     * @param recoveredNetworks supplies the names of the networks, including DeCoin, for which the database is known to
     *     contain every signed payment. A restored database may lack some until they are recovered.
     * @param hasDemoBalances whether this is a development exchange, whose balances need not be on a chain.
     */
    public Reconciliation(
            final Duration interval,
            final URI nodeUrl,
            final List<NetworkSettings> networks,
            final Supplier<Set<String>> recoveredNetworks,
            final boolean hasDemoBalances) {
        this.recoveredNetworks = recoveredNetworks;
        this.hasDemoBalances = hasDemoBalances;
        this.networks = List.copyOf(networks);
        this.interval = interval;
        schedule = new RunSchedule(interval);
        this.nodeUrl = nodeUrl;
    }

    @Override
    public String name() {
        return "reconciliation";
    }

    @Override
    public void terms(final Terms newTerms) {
        terms = newTerms;
    }

    @Override
    public synchronized void cluster(final CommandGateway newCluster) {
        cluster = newCluster;
    }

    /** Until the first run ends, the age is measured from start-up, so that the staleness alert can fire. */
    @Override
    public ReconciliationHealth health() {
        final Report report = last;
        final Instant ended = report == null ? launched : report.finished();
        final long ageSeconds = Duration.between(ended, Instant.now()).toSeconds();
        if (report == null) {
            final Diagnosis idle =
                    Diagnosis.of(HealthStatus.UP, interval.isZero() ? "switched off" : "has not run yet");
            return new ReconciliationHealth(ageSeconds, watchdog.check(idle), runs.get(), null);
        }
        final FullRun.Turn turn = lastTurn;
        final String problem =
                report.problem().isEmpty() && turn != null ? turn.report().problem() : report.problem();
        final boolean keepsFailing =
                unfinishedRuns >= MAX_UNFINISHED_RUNS && terms.current().isPresent();
        final Diagnosis diagnosis = Diagnosis.of(
                HealthStatus.upOrDegraded(report.differenceCount() == 0 && !keepsFailing), message(report, problem));
        final ReconciliationHealth.Run run = new ReconciliationHealth.Run(
                report.isClean() && problem.isEmpty(),
                turn != null && turn.isUnderWay(),
                report.differenceCount(),
                problem.isEmpty(),
                report.balances(),
                report.sequence(),
                Duration.between(report.started(), report.finished()).toMillis());
        return new ReconciliationHealth(ageSeconds, watchdog.check(diagnosis), runs.get(), run);
    }

    @Override
    public void measure(final Metrics metrics) {
        watchdog.measure(metrics);
        HealthMetrics.of(metrics, this::health)
                .gauge(
                        "exchange_reconciliation_age_seconds",
                        "How long ago the last run ended",
                        ReconciliationHealth::ageSeconds)
                .counter(
                        "exchange_reconciliation_runs_total",
                        "Runs since the adapter's start",
                        ReconciliationHealth::runs)
                .part(ReconciliationHealth::lastRun)
                .gauge(
                        "exchange_reconciliation_clean",
                        "1 if the last run compared everything and found no difference",
                        ReconciliationHealth.Run::clean)
                .gauge(
                        "exchange_reconciliation_differences",
                        "Differences that the last run found",
                        ReconciliationHealth.Run::differences)
                .gauge(
                        "exchange_reconciliation_finished",
                        "1 if the last run could compare everything",
                        ReconciliationHealth.Run::finished)
                .gauge(
                        "exchange_reconciliation_balances",
                        "Balances that the last run compared",
                        ReconciliationHealth.Run::balances)
                .gauge(
                        "exchange_reconciliation_sequence",
                        "Event up to which the last run looked",
                        ReconciliationHealth.Run::sequence)
                .gauge(
                        "exchange_reconciliation_duration_ms",
                        "How long the last run took, ms",
                        ReconciliationHealth.Run::durationMs);
    }

    @Override
    public synchronized void start(final DataSource dataSource) {
        if (interval.isZero() || cluster == null) {
            LOGGER.warn(
                    "event=reconciliation_off reason={}", cluster == null ? "no adapter key" : "RECONCILE_INTERVAL");
            return;
        }
        final CommandGateway session = cluster;
        node = nodeUrl == null ? null : new DecoinNodeClient(nodeUrl, NODE_TIMEOUT);
        final Reconciler reconciler =
                new Reconciler(cursor -> session.balances(cursor, PAGE_TIMEOUT_NS), dataSource, node, networks);
        executor = Executors.newSingleThreadScheduledExecutor(Daemons.named("reconciliation"));
        executor.scheduleWithFixedDelay(() -> run(reconciler, dataSource), pauseMs(), pauseMs(), TimeUnit.MILLISECONDS);
    }

    @Override
    public synchronized void close() {
        if (executor != null) {
            executor.shutdownNow();
            Unchecked.await(() -> executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS));
            executor = null;
        }
        if (node != null) {
            node.close();
            node = null;
        }
    }

    private void run(final Reconciler reconciler, final DataSource dataSource) {
        watchdog.progress();
        final Term current = terms.current().orElse(null);
        if (current == null) {
            return;
        }
        if (current != term) {
            term = current;
            final Database reading = new Database(dataSource);
            final Database writing = new Database(dataSource, current);
            final RunScope fullScope = new RunScope(true, reading, writing, SliceSize.DEFAULT);
            quickScope = new RunScope(false, reading, writing, SliceSize.DEFAULT);
            fullRun = new FullRun(reconciler.fullScans(fullScope), fullScope, InstantSource.system(), interval);
            guard = new SolvencyGuard(writing, hasDemoBalances);
        }
        try {
            final boolean hasFullRunEnded = !guard.wantsEarlyRun() && continueFullRun();
            final boolean hasBacklog = last != null && last.hasBacklog();
            if (hasFullRunEnded || hasBacklog || schedule.isDue(System.nanoTime()) || guard.wantsEarlyRun()) {
                runQuick(reconciler, hasFullRunEnded);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        } catch (final SQLException | RuntimeException ex) {
            schedule.failed(System.nanoTime());
            LOGGER.error("event=reconciliation_failed", ex);
        }
    }

    private long pauseMs() {
        return Math.min(MAX_PAUSE_MS, interval.toMillis());
    }

    /** Returns whether the full run has ended in this turn. */
    private boolean continueFullRun() throws InterruptedException {
        lastTurn = fullRun.turn(Duration.ofMillis(pauseMs()).dividedBy(PAUSE_PER_TURN), watchdog::progress);
        return lastTurn.hasEnded();
    }

    /**
     * Runs a quick reconciliation. This is also the last step of a full run, because it compares the blockchains with
     * the stored values that the full run has verified.
     */
    private void runQuick(final Reconciler reconciler, final boolean hasFullRunEnded) throws SQLException {
        final Set<String> recovered = recoveredNetworks.get();
        final Report report = reconciler.run(quickScope, QUICK_SCAN_LIMIT, watchdog::progress);
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        schedule.ended(System.nanoTime(), report.differenceCount());
        report.inherit(lastTurn.report());
        unfinishedRuns = report.problem().isEmpty() || report.hasBacklog() ? 0 : unfinishedRuns + 1;
        last = report;
        runs.incrementAndGet();
        log(report);
        guard.onRun(report.coverage(), recovered);
        if (hasFullRunEnded) {
            log(lastTurn.report());
        }
        final List<Report> ended = hasFullRunEnded ? List.of(lastTurn.report(), report) : List.of(report);
        quickScope.write(connection -> {
            Sql.batch(connection, RECORD, ended, Reconciliation::columns);
            if (report.isClean()) {
                WithdrawalPauses.markBalancesCorrected(connection);
            }
        });
    }

    private static void log(final Report report) {
        if (report.isClean()) {
            LOGGER.info(
                    "event=reconciled clean=true sequence={} balances={} complete_history={}",
                    report.sequence(),
                    report.balances(),
                    report.completeHistory());
        } else if (report.hasBacklog() && report.differenceCount() == 0) {
            LOGGER.info("event=reconciliation_continues reason=\"{}\"", report.problem());
        } else {
            LOGGER.error("event=reconciled clean=false report=\"{}\"", report.text());
        }
    }

    private static Object[] columns(final Report report) {
        return new Object[] {
            report.started(),
            report.finished(),
            report.completeHistory(),
            report.sequence(),
            report.balances(),
            report.differenceCount(),
            report.problem().isEmpty() ? null : report.problem(),
            report.text()
        };
    }

    private static String message(final Report report, final String problem) {
        if (report.differenceCount() > 0) {
            return Plural.of(report.differenceCount(), "difference")
                    + " between state machine, ledger and chain, such as: "
                    + report.differences().get(0).line()
                    + ". Run 'exchange reconcile' and see 'exchange manual reconciliation#what-differences-mean'";
        }
        if (!problem.isEmpty()) {
            return "the last run did not finish: " + problem;
        }
        return report.closedWithFunds() == 0
                ? "everything agrees"
                : "everything agrees, but " + ClosedAccountFunds.summary(report.closedWithFunds());
    }
}
