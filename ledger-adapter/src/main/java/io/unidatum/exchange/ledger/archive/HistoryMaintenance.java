package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.revenue.RevenueSums;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds balance checkpoints, sums up revenue, builds pending indexes, merges archived partitions and archives old
 * periods on the operator's schedule, while this adapter is the active one. A standby that takes over terminates this
 * process's connections, and with them its work. Thread safe.
 *
 * <p>A standby also catches up on {@link SecondCandles}, because the active adapter may be of an earlier release.
 */
public final class HistoryMaintenance implements LedgerCompanion {
    private static final Logger LOGGER = LoggerFactory.getLogger(HistoryMaintenance.class);
    private static final long TICK_S = 60;
    private static final int MAX_SKIPPED_TICKS = 60;
    private static final Duration REVENUE_TIME_PER_TICK = Duration.ofSeconds(20);
    private static final Duration CANDLE_TIME_PER_TICK = Duration.ofSeconds(20);
    /**
     * The number of failures after which health is reported as degraded. Occasional failures are normal: a backup may
     * be running, or the first reconciliation may not have finished.
     */
    private static final int DEGRADED_AFTER_FAILURES = 8;

    private final ArchiveContext context;
    private final Supplier<DataSource> source;
    private final ScheduledExecutorService thread = Executors.newScheduledThreadPool(1, Daemons.named("history"));
    private final CheckpointSchedule checkpoints = new CheckpointSchedule(this::isActive);
    private volatile Terms terms = Terms.always();
    private volatile String problem = "";
    private volatile int failures;
    private int pauseTicks;
    private int ticksToSkip;

    /** The source must supply unpooled connections without a call timeout. */
    public HistoryMaintenance(final ArchiveContext context, final Supplier<DataSource> source) {
        this.context = context;
        this.source = source;
    }

    @Override
    public String name() {
        return "history";
    }

    @Override
    public void terms(final Terms newTerms) {
        terms = newTerms;
    }

    @Override
    public void start(final DataSource pool) {
        checkpoints.start(pool);
        thread.scheduleWithFixedDelay(this::tick, 0, TICK_S, TimeUnit.SECONDS);
    }

    @Override
    public void onCommitted(final long sequence) {
        checkpoints.onCommitted(sequence);
    }

    @Override
    public void measure(final Metrics metrics) {
        metrics.gauge(
                "exchange_history_maintenance_failures",
                "Consecutive failures to archive, index or checkpoint history",
                () -> isActive() ? Math.max(failures, checkpoints.failures()) : 0);
    }

    @Override
    public Diagnosis health() {
        return checkpoints.failures() > failures
                ? diagnosis(checkpoints.failures(), checkpoints.problem())
                : diagnosis(failures, problem);
    }

    private static Diagnosis diagnosis(final int count, final String cause) {
        return Diagnosis.of(HealthStatus.upOrDegraded(count < DEGRADED_AFTER_FAILURES), count > 0 ? cause : null);
    }

    @Override
    public void close() {
        checkpoints.close();
        thread.shutdownNow();
    }

    private boolean isActive() {
        return terms.current().isPresent();
    }

    void tick() {
        // An operator may have emptied the checkpoints while nothing is being committed.
        checkpoints.wake();
        if (ticksToSkip > 0) {
            ticksToSkip--;
            return;
        }
        try {
            sumUpSeconds();
            if (isActive()) {
                sumUpRevenue();
                maintain();
            }
            failures = 0;
            pauseTicks = 0;
        } catch (final SQLException | IOException | RuntimeException ex) {
            problem = ex instanceof ArchiveException ? ex.getMessage() : ex.toString();
            failures++;
            pauseTicks = Math.min(2 * pauseTicks + 1, MAX_SKIPPED_TICKS);
            ticksToSkip = pauseTicks;
            if (!thread.isShutdown()) {
                LOGGER.warn("event=history_maintenance_failed reason=\"{}\"", problem);
            }
        }
    }

    private void sumUpSeconds() throws SQLException {
        try (Connection connection = source.get().getConnection()) {
            SecondCandles.catchUp(connection, CANDLE_TIME_PER_TICK);
        }
    }

    /** This does without the maintenance lock, which would hold up an operator's archiving. */
    private void sumUpRevenue() throws SQLException {
        try (Connection connection = source.get().getConnection()) {
            RevenueSums.catchUp(connection, REVENUE_TIME_PER_TICK);
        }
    }

    private void maintain() throws SQLException, IOException {
        try (MaintenanceSession session = MaintenanceSession.tryOpen(source.get())) {
            if (session == null) {
                return;
            }
            new PendingIndexes(session, this::onProgress).build();
            final OffsetDateTime now = Sql.find(
                    session.connection(),
                    "SELECT journal_time FROM journal_position WHERE consumer = 'ledger'",
                    row -> row.getObject(1, OffsetDateTime.class));
            if (context.afterDays > 0 && now != null) {
                new HistoryArchive(session, context.folder, this::onProgress)
                        .archiveOnSchedule(now.minusDays(context.afterDays).toInstant());
            } else {
                // An earlier release may have archived periods without merging them, or a command was interrupted.
                new MergedPartitions(session, this::onProgress).merge();
            }
        }
    }

    private void onProgress(final String step) {
        if (thread.isShutdown()) {
            throw new ArchiveException("the process is stopping");
        }
        LOGGER.info("event=history_maintenance step=\"{}\"", step);
    }
}
