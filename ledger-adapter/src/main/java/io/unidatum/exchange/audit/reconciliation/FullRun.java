package io.unidatum.exchange.audit.reconciliation;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The daily check of all history, which advances in short turns between the quick runs. Each scan keeps its own
 * schedule in PostgreSQL, so a restart repeats no pass, and a failing scan delays no other. Not thread safe.
 */
final class FullRun {
    private static final Duration PERIOD = Duration.ofDays(1);

    private final List<Scan> scans;
    private final RunScope scope;
    private final ScanRunner runner;
    private final InstantSource clock;
    private final Duration retryDelay;
    private final Map<String, Failure> failures = new HashMap<>();
    private Report lastReport = new Report(true, () -> {});

    private record Failure(String reason, Instant retryAt) {}

    /**
     * The state after a turn.
     *
     * @param report the latest findings and the current failures of all scans.
     * @param isUnderWay whether a scan is waiting for its next turn.
     * @param hasEnded whether this turn has finished the last such scan.
     */
    record Turn(Report report, boolean isUnderWay, boolean hasEnded) {}

    FullRun(final List<Scan> scans, final RunScope scope, final InstantSource clock, final Duration retryDelay) {
        this.scans = scans;
        this.scope = scope;
        this.clock = clock;
        this.retryDelay = retryDelay;
        runner = new ScanRunner(scope, clock);
    }

    /** Works for about the given time. Every scan that is due checks at least one slice. */
    Turn turn(final Duration length, final Runnable onProgress) throws InterruptedException {
        final Report report = new Report(true, onProgress);
        final long beganNs = System.nanoTime();
        boolean isUnderWay = false;
        boolean hasWorked = false;
        report.attempt(() -> scope.read(LedgerSums::sequence));
        if (!report.end("").isClean()) {
            // PostgreSQL is unavailable. End the turn, or each remaining scan would time out as well.
            report.inherit(lastReport);
            return new Turn(report, false, false);
        }
        for (final Scan scan : scans) {
            try {
                ScanProgress progress = runner.load(scan);
                if (isDue(progress, failures.get(scan.name()))) {
                    progress = runner.advance(scan, length.minusNanos(System.nanoTime() - beganNs), report);
                    failures.remove(scan.name());
                    isUnderWay |= !progress.isFinished();
                    hasWorked = true;
                } else {
                    report.include(progress.reported());
                    if (!isDue(progress, null)) {
                        failures.remove(scan.name());
                    }
                }
                if (progress.hasStarted()) {
                    report.startedBy(Instant.ofEpochMilli(progress.startedMs));
                }
            } catch (final SQLException | RuntimeException ex) {
                failures.put(
                        scan.name(),
                        new Failure(FailureText.describe(ex), clock.instant().plus(retryDelay)));
            }
        }
        failures.values().forEach(failure -> report.unfinished(failure.reason()));
        lastReport = report.end("");
        return new Turn(report, isUnderWay, hasWorked && !isUnderWay);
    }

    private boolean isDue(final ScanProgress progress, final Failure failure) {
        if (failure != null && clock.instant().isBefore(failure.retryAt())) {
            return false;
        }
        if (!progress.isFinished() || clock.millis() - progress.startedMs >= PERIOD.toMillis()) {
            return true;
        }
        // A new difference is rechecked at once, since funds in flight may have caused it.
        return progress.findings.differenceCount > 0
                && (progress.previousFindings.differenceCount == 0
                        || clock.millis() - progress.finishedMs >= retryDelay.toMillis());
    }
}
