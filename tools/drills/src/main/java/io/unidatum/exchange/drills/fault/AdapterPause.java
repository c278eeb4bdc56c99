package io.unidatum.exchange.drills.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Suspends the active ledger adapter with SIGSTOP, so that a standby must take over. When it resumes, it must be
 * fenced: it becomes a standby, and its pending writes and transfers have no effect.
 */
public final class AdapterPause implements Fault {
    private static final Duration TAKEN_OVER = Duration.ofSeconds(60);
    private static final String ACTIVE = "ACTIVE";

    private final RunningExchange exchange;
    private final Processes processes;
    private final LedgerQueries database;
    private final WriterAudit notes;
    private int victim;
    private long pid;
    private String holder;

    /** Creates the fault for an exchange with at least two ledger adapters. */
    public AdapterPause(final RunningExchange exchange) {
        this.exchange = exchange;
        this.processes = exchange.processes();
        this.database = new LedgerQueries(exchange);
        this.notes = new WriterAudit(database);
    }

    @Override
    public String description() {
        return "SIGSTOP of the active ledger adapter";
    }

    @Override
    public void begin() {
        Await.until("a ledger adapter is active", TAKEN_OVER, () -> !active().isEmpty());
        try {
            notes.begin();
            holder = notes.active();
        } catch (final SQLException ex) {
            throw new IllegalStateException("cannot install the audit triggers: " + ex.getMessage(), ex);
        }
        victim = active().get(0);
        pid = processes.pid(name());
        processes.freeze(pid, true);
    }

    @Override
    public void check(final Verdict verdict) {
        final List<String> wrong = new ArrayList<>();
        wrong.addAll(Await.problems("another ledger adapter is active", TAKEN_OVER, () -> !active().isEmpty()));
        wrong.addAll(Await.problems("another ledger adapter has written", TAKEN_OVER, () -> notes.ofActive() > 0));
        // Once the gate has the new term, it rejects any transfer from the suspended adapter.
        wrong.addAll(
                Await.problems("the gate before the DeCoin node knows the new term", TAKEN_OVER, this::isGateClosed));
        verdict.check("a standby takes over from a ledger adapter that is paused, also at the gate", wrong);
    }

    @Override
    public void heal() {
        if (ProcessHandle.of(pid).isPresent()) {
            processes.freeze(pid, false);
        }
        Await.until(
                "one ledger adapter is active, and it is not the paused one",
                TAKEN_OVER,
                () -> active().size() == 1 && !active().contains(victim));
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        final List<String> wrong = new ArrayList<>();
        wrong.addAll(Await.problems(name() + " stands by", TAKEN_OVER, () -> "STANDBY".equals(role(victim))));
        wrong.addAll(Await.problems("the gate still refuses the old term", TAKEN_OVER, this::isGateClosed));
        try {
            final long written = notes.ofOthers();
            if (written > 0) {
                wrong.add(written + " rows were written by an inactive adapter");
            }
        } catch (final SQLException ex) {
            wrong.add(ex.getMessage());
        }
        verdict.check("the paused ledger adapter is on standby now, has written nothing, and may post nothing", wrong);
    }

    private String name() {
        return victim == 0 ? "ledger" : "ledger-" + victim;
    }

    /** Returns whether the gate enforces the latest term, and that term belongs to another adapter. */
    private boolean isGateClosed() throws SQLException {
        final JsonNode token = exchange.gateHealth().path("token");
        return !holder.equals(notes.active())
                && token.isNumber()
                && token.asLong() == database.number("SELECT token FROM ledger_term");
    }

    private List<Integer> active() {
        final List<Integer> active = new ArrayList<>();
        for (int copy = 0; copy < exchange.copies("LEDGERS"); copy++) {
            if (ACTIVE.equals(role(copy))) {
                active.add(copy);
            }
        }
        return active;
    }

    private String role(final int copy) {
        return exchange.ledgerHealth(copy).path("role").asText();
    }
}
