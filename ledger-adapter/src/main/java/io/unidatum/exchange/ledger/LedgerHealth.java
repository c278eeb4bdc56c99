package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Watchdog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/** Builds the adapter's {@code /health} report. Thread safe. */
final class LedgerHealth {
    /** PostgreSQL is reported as down while a call has been running for longer than this. */
    private static final long SLOW_CALL_MS = 3_000;

    private static final String UP = "UP";
    private static final String DEGRADED = "DEGRADED";
    private static final String DOWN = "DOWN";

    private final LedgerWriter writer;
    private final Terms terms;
    private final JournalFollower follower;
    private final JournalAcknowledger acknowledger;
    private final FaultListener faults;
    private final List<? extends HealthSection> sections;
    private final EpochClock clock;

    LedgerHealth(
            final LedgerWriter writer,
            final Terms terms,
            final JournalFollower follower,
            final JournalAcknowledger acknowledger,
            final FaultListener faults,
            final List<? extends HealthSection> sections,
            final EpochClock clock) {
        this.writer = writer;
        this.terms = terms;
        this.follower = follower;
        this.acknowledger = acknowledger;
        this.faults = faults;
        this.sections = sections;
        this.clock = clock;
    }

    /** Returns the full report, for JSON output. */
    Map<String, Object> facts() {
        final WriterState state = writer.state();
        final JournalReaderStatus reader = follower.readerStatus();
        final LedgerFault fault = faults.fault();
        final String problem = postgresProblem(state);
        final boolean journalUp = reader != null && reader.connected();

        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("status", UP);
        if (fault != null) {
            facts.put("message", fault.getMessage());
        }
        facts.put("role", state.role().name());
        terms.current().ifPresent(term -> facts.put("token", term.token()));
        final long received =
                Math.max(follower.received().sequence(), state.committed().sequence());
        // A standby reads the journal without writing, so it reports no lag.
        final boolean standsBy = state.role() == WriterState.Role.STANDBY;
        final long sequence = standsBy ? received : state.committed().sequence();
        facts.put("sequence", sequence);
        facts.put("receivedSequence", received);
        facts.put("lag", received - sequence);
        facts.put("lagMs", standsBy ? 0 : lagMs(state, received));
        facts.put("journal", journalUp ? UP : follower.isPaused() ? "PAUSED" : DOWN);
        facts.put("journalVerified", follower.isVerified());
        facts.put("historyLost", follower.isHistoryLost());
        if (reader != null) {
            facts.put("journalMembers", reader.memberIds());
            facts.put("journalLagBytes", reader.lagBytes());
            if (!reader.problem().isEmpty()) {
                facts.put("journalProblem", reader.problem());
            }
        }
        facts.put("postgres", problem.isEmpty() ? UP : DOWN);
        if (!problem.isEmpty()) {
            facts.put("postgresProblem", problem);
        }
        facts.put("rowsWritten", state.rowsWritten());
        facts.put("batchesWritten", state.batchesWritten());
        facts.put("reloads", state.reloads());
        if (acknowledger != null) {
            facts.putAll(acknowledger.facts());
        }

        final List<Map<String, Object>> parts = new ArrayList<>();
        String unhealthy = "";
        for (final HealthSection section : sections) {
            final Map<String, Object> sectionFacts = section.health();
            facts.put(section.name(), sectionFacts);
            parts.add(sectionFacts);
            if (!UP.equals(sectionFacts.get("status"))) {
                unhealthy += (unhealthy.isEmpty() ? "" : ", ") + section.name() + " is " + sectionFacts.get("status");
            }
        }
        if (fault != null) {
            facts.put("status", DOWN);
        } else if (problem.isEmpty() && !standsBy && journalUp && !follower.isConfirmed()) {
            facts.put("status", DEGRADED);
            facts.put(
                    "message",
                    "settlement and payouts wait until the database is known to hold the leader's history: the "
                            + "cluster needs a leader, and the nodes' status ports must be reachable");
        } else if (!problem.isEmpty() || !standsBy && (!unhealthy.isEmpty() || !journalUp)) {
            facts.put("status", DEGRADED);
            if (problem.isEmpty() && journalUp) {
                facts.put("message", "the ledger is written; " + unhealthy);
            }
        }
        if (fault == null) {
            parts.forEach(part -> Watchdog.propagate(part, facts));
        }
        return facts;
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
