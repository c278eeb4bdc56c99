package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.drills.fault.Pause;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Restarts and takeovers of the processes that move money on chains. Each method returns once the process is back. */
record CustodyFaults(RunningExchange exchange, DrillConsole console) {
    private static final String VAULT = "vault";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    void killVault() {
        kill("it must not sign twice", List.of(VAULT));
    }

    void killActiveAdapter() {
        kill("the active ledger adapter", List.of(adapter(awaitActive(-1))));
    }

    /** Kills the vault and every ledger adapter, which also makes them load the networks file again. */
    void killAll() {
        final List<String> all = new ArrayList<>(List.of(VAULT));
        adapters().forEach(copy -> all.add(adapter(copy)));
        kill("all of custody", all);
    }

    /** Suspends the active adapter until a standby has taken over. It then resumes in the middle of its work. */
    void takeOver() {
        final int active = awaitActive(-1);
        final Fault pause = new Pause(exchange, "until a standby takes over", adapter(active));
        console.line(pause.description());
        pause.begin();
        try {
            awaitActive(active);
        } finally {
            pause.heal();
        }
        Await.until("the suspended ledger adapter steps down", TIMEOUT, () -> "STANDBY".equals(role(active)));
    }

    void kill(final String role, final List<String> processes) {
        final Fault kill = new Kill(exchange, role, processes);
        console.line(kill.description());
        kill.begin();
        kill.heal();
    }

    /** Returns the number of the active adapter, without asking the one that is excepted. */
    private int awaitActive(final int except) {
        final AtomicInteger active = new AtomicInteger(-1);
        Await.until("a ledger adapter is active", TIMEOUT, () -> {
            adapters()
                    .filter(copy -> copy != except && "ACTIVE".equals(role(copy)))
                    .forEach(active::set);
            return active.get() >= 0;
        });
        return active.get();
    }

    private String role(final int copy) {
        return exchange.ledgerHealth(copy).path("role").asText();
    }

    private IntStream adapters() {
        return IntStream.range(0, exchange.copies("LEDGERS"));
    }

    private static String adapter(final int copy) {
        return copy == 0 ? "ledger" : "ledger-" + copy;
    }
}
