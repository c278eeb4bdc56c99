package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.LedgerHealth;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.EpochClock;

/** Builds the adapter's {@code /health} report. Thread safe. */
final class LedgerHealthReporter {
    /** PostgreSQL is reported as down while a call has been running for longer than this. */
    private static final long SLOW_CALL_MS = 3_000;

    private final LedgerWriter writer;
    private final Terms terms;
    private final JournalFollower follower;
    private final JournalAcknowledger acknowledger;
    private final FaultListener faults;
    private final List<LedgerCompanion> sections;
    private final EpochClock clock;

    LedgerHealthReporter(
            final LedgerWriter writer,
            final Terms terms,
            final JournalFollower follower,
            final JournalAcknowledger acknowledger,
            final FaultListener faults,
            final List<LedgerCompanion> sections,
            final EpochClock clock) {
        this.writer = writer;
        this.terms = terms;
        this.follower = follower;
        this.acknowledger = acknowledger;
        this.faults = faults;
        this.sections = sections;
        this.clock = clock;
    }

    LedgerHealth report() {
        final WriterState state = writer.state();
        final LedgerHealth.Reader reader = reader();
        final String problem = postgresProblem(state);
        final long received =
                Math.max(follower.received().sequence(), state.committed().sequence());
        // A standby reads the journal without writing, so it reports no lag.
        final boolean standsBy = state.role() == WriterState.Role.STANDBY;
        final long sequence = standsBy ? received : state.committed().sequence();
        final Map<String, DiagnosedHealth> parts = new LinkedHashMap<>();
        sections.forEach(section -> parts.put(section.name(), section.health()));

        Diagnosis diagnosis = state.awaitsUpgrade()
                ? Diagnosis.degraded(UpgradeWindow.AWAITS_UPGRADE)
                : diagnose(problem.isEmpty(), standsBy, reader.journal() == HealthStatus.UP, parts);
        for (final DiagnosedHealth part : parts.values()) {
            diagnosis = diagnosis.unlessStuck(part);
        }
        final LedgerFault fault = faults.fault();
        return new LedgerHealth(
                fault == null ? diagnosis : Diagnosis.down(fault.getMessage()),
                state.role().name(),
                terms.current().map(Term::token).orElse(null),
                sequence,
                received,
                received - sequence,
                standsBy ? 0L : lagMs(state, received),
                EncodingVersions.LAST,
                reader,
                new LedgerHealth.Writer(
                        HealthStatus.upOrDown(problem.isEmpty()),
                        problem.isEmpty() ? null : problem,
                        state.rowsWritten(),
                        state.batchesWritten(),
                        state.reloads()),
                acknowledger == null ? null : acknowledger.health(),
                parts);
    }

    private LedgerHealth.Reader reader() {
        final JournalReaderStatus reader = follower.readerStatus();
        final HealthStatus ifDisconnected = follower.isPaused() ? HealthStatus.PAUSED : HealthStatus.DOWN;
        return new LedgerHealth.Reader(
                reader != null && reader.connected() ? HealthStatus.UP : ifDisconnected,
                follower.isVerified(),
                follower.isHistoryLost(),
                reader == null ? null : reader.memberIds(),
                reader == null ? null : reader.lagBytes(),
                reader == null || reader.problem().isEmpty() ? null : reader.problem());
    }

    private Diagnosis diagnose(
            final boolean isPostgresUp,
            final boolean standsBy,
            final boolean isJournalUp,
            final Map<String, DiagnosedHealth> parts) {
        if (!isPostgresUp || !standsBy && !isJournalUp) {
            // The reason is in postgresProblem or journalProblem.
            return Diagnosis.degraded(null);
        }
        if (standsBy) {
            return Diagnosis.UP;
        }
        if (!follower.isConfirmed()) {
            return Diagnosis.degraded(
                    "settlement and payouts wait until the database is known to hold the leader's history: the "
                            + "cluster needs a leader, and the nodes' status ports must be reachable");
        }
        final String unhealthy = parts.entrySet().stream()
                .filter(part -> part.getValue().status() != HealthStatus.UP)
                .filter(part -> part.getValue().status() != HealthStatus.NOT_CONFIGURED)
                .map(part -> part.getKey() + " is " + part.getValue().status())
                .collect(Collectors.joining(", "));
        return unhealthy.isEmpty() ? Diagnosis.UP : Diagnosis.degraded("the ledger is written; " + unhealthy);
    }

    private String postgresProblem(final WriterState state) {
        if (state.problem().isEmpty() && state.busySinceMs() != 0) {
            final long busyMs = clock.time() - state.busySinceMs();
            if (busyMs > SLOW_CALL_MS) {
                return "a call has not been answered for " + TimeUnit.MILLISECONDS.toSeconds(busyMs)
                        + " s: it is slow, or its synchronous standby is unavailable";
            }
        }
        return state.problem();
    }

    private long lagMs(final WriterState state, final long received) {
        if (received == state.committed().sequence() || state.committedTimeNs() == 0) {
            return 0;
        }
        return Math.max(0, clock.time() - TimeUnit.NANOSECONDS.toMillis(state.committedTimeNs()));
    }
}
