package io.unidatum.exchange.audit.reconciliation;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** A run in progress. Each of its scans may take up to {@code limit}; a later run resumes one that needs longer. */
record Run(RunScope scope, Duration limit, Report report) {
    /** Returns the scan's findings if it has finished. Otherwise, adds the reason to the report. */
    Optional<ScanFindings> scan(final Scan scan) throws InterruptedException {
        try {
            final ScanProgress progress = new ScanRunner(scope, InstantSource.system()).advance(scan, limit, report);
            if (progress.isFinished()) {
                return Optional.of(progress.findings);
            }
            report.postponed(scan.name());
        } catch (final SQLException | RuntimeException ex) {
            report.unfinished(FailureText.describe(ex));
        }
        return Optional.empty();
    }
}
