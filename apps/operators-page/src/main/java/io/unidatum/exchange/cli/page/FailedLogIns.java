package io.unidatum.exchange.cli.page;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records in the audit log the failed log-ins that any stranger can cause. Beyond a few an hour they are only counted,
 * so that they cannot fill the disk. Thread safe.
 */
final class FailedLogIns implements AutoCloseable {
    /** Stands for a name that no operator has. The typed text is not recorded, because it may be a password. */
    static final String UNKNOWN = "unknown name";

    static final int MAX_ENTRIES = 20;
    static final Duration PERIOD = Duration.ofHours(1);

    private final Map<String, Long> unrecorded = new TreeMap<>();
    private final AuditLog audit;
    private final InstantSource clock;
    private long periodEnd;
    private int entries;

    FailedLogIns(final AuditLog audit, final InstantSource clock) {
        this.audit = audit;
        this.clock = clock;
    }

    /** Records a failure of an operator, or of {@link #UNKNOWN}. */
    synchronized void add(final String name, final String address, final String problem) {
        endPeriodIfDue();
        if (entries == 0) {
            periodEnd = clock.millis() + PERIOD.toMillis();
        }
        if (entries < MAX_ENTRIES) {
            entries++;
            audit.noteFailure(name, "tried to log in from " + address, "", problem);
        } else {
            unrecorded.merge(name, 1L, Long::sum);
        }
    }

    synchronized void endPeriodIfDue() {
        if (clock.millis() >= periodEnd) {
            recordCounts();
            entries = 0;
        }
    }

    private void recordCounts() {
        if (!unrecorded.isEmpty()) {
            final String counts = unrecorded.entrySet().stream()
                    .map(count -> count.getValue() + " as " + count.getKey())
                    .collect(Collectors.joining(", "));
            audit.noteFailure(AuditLog.PAGE, "counted further attempts to log in", "", counts);
            unrecorded.clear();
        }
    }

    @Override
    public synchronized void close() {
        recordCounts();
    }
}
