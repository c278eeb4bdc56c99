package io.unidatum.exchange.audit.reconciliation;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The position and findings of one pass of a {@link Scan}. It is stored as JSON, so field names must not change. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class ScanProgress {
    private static final int MAX_SUSPECTS = 1_000;

    long startedMs;
    long finishedMs;

    /** The scan's position, such as an event or an account. */
    long cursor;

    /** A value that the scan fixes for this pass, such as the last event to check. */
    long mark;

    /** A value that the scan leaves for its next pass. */
    long nextMark;

    /** Partial sums that are carried between steps when a slice is too large for one step. */
    List<PartialSum> sums = List.of();

    /** The events or accounts that differ. The next pass checks them even if they have not changed. */
    Set<Long> suspects = new HashSet<>();

    /** The previous pass's suspects. */
    Set<Long> rechecks = new HashSet<>();

    ScanFindings findings = new ScanFindings();
    ScanFindings previousFindings = new ScanFindings();

    boolean hasStarted() {
        return startedMs != 0;
    }

    boolean isFinished() {
        return finishedMs != 0;
    }

    void suspect(final long id) {
        if (suspects.size() < MAX_SUSPECTS) {
            suspects.add(id);
        }
    }

    /** The findings to report. Differences remain until a later pass has finished without them. */
    ScanFindings reported() {
        return isFinished() || findings.differenceCount >= previousFindings.differenceCount
                ? findings
                : previousFindings;
    }

    ScanProgress nextPass(final long nowMs) {
        final ScanProgress next = new ScanProgress();
        next.startedMs = nowMs;
        next.previousFindings = reported();
        next.rechecks.addAll(suspects);
        if (!isFinished()) {
            next.rechecks.addAll(rechecks);
        }
        return next;
    }
}
