package io.unidatum.exchange.audit.reconciliation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** Runs scans for a limited time, and stores their progress so that any adapter can resume them. Not thread safe. */
final class ScanRunner {
    static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    private static final long SAVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final String LOAD =
            "SELECT state FROM reconciliation_progress WHERE part = ? AND complete_history = ?";
    private static final String SAVE = """
            INSERT INTO reconciliation_progress VALUES (?, ?, ?::jsonb)
            ON CONFLICT (part, complete_history) DO UPDATE SET state = excluded.state""";

    private final RunScope scope;
    private final InstantSource clock;

    ScanRunner(final RunScope scope, final InstantSource clock) {
        this.scope = scope;
        this.clock = clock;
    }

    /** Returns the scan's latest stored pass, or one that has not started. */
    ScanProgress load(final Scan scan) throws SQLException {
        final String json = scope.read(
                connection -> Sql.find(connection, LOAD, row -> row.getString(1), scan.name(), scope.isFull()));
        try {
            return json == null ? new ScanProgress() : MAPPER.readValue(json, ScanProgress.class);
        } catch (final JsonProcessingException ex) {
            throw new SQLException(
                    "the row '" + scan.name() + "' of reconciliation_progress is invalid: delete it", ex);
        }
    }

    /**
     * Resumes the stored pass or begins the next one, and adds its findings to the report even if a slice fails. A
     * read-only run always begins its own pass.
     *
     * @param limit the time after which no further slice is started. At least one is checked.
     */
    ScanProgress advance(final Scan scan, final Duration limit, final Report report)
            throws SQLException, InterruptedException {
        ScanProgress progress = load(scan);
        try {
            if (scope.isReadOnly() || !progress.hasStarted() || progress.isFinished()) {
                final ScanProgress next = progress.nextPass(clock.millis());
                scan.begin(next, progress);
                progress = next;
            }
            step(scan, progress, limit, report);
            return progress;
        } finally {
            report.include(progress.reported());
        }
    }

    private void step(final Scan scan, final ScanProgress progress, final Duration limit, final Report report)
            throws SQLException, InterruptedException {
        final long beganNs = System.nanoTime();
        long savedNs = beganNs;
        try {
            do {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (scan.step(progress)) {
                    progress.finishedMs = clock.millis();
                } else if (System.nanoTime() - savedNs >= SAVE_INTERVAL_NS) {
                    save(scan, progress);
                    savedNs = System.nanoTime();
                }
                report.progress();
            } while (!progress.isFinished() && System.nanoTime() - beganNs < limit.toNanos());
        } catch (final SQLException | RuntimeException ex) {
            save(scan, progress);
            throw ex;
        }
        save(scan, progress);
    }

    private void save(final Scan scan, final ScanProgress progress) throws SQLException {
        scope.write(connection -> Sql.change(
                connection,
                SAVE,
                scan.name(),
                scope.isFull(),
                MAPPER.valueToTree(progress).toString()));
    }
}
