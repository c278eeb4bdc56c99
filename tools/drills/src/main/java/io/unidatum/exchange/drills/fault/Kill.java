package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends SIGKILL to one or more processes at once, and keeps them down until the fault is healed. */
public class Kill implements Fault {
    private static final Duration RESTARTED = Duration.ofSeconds(60);

    private final String role;
    private final List<String> victims;
    private final Processes processes;
    private final Map<String, Long> pids = new LinkedHashMap<>();

    public Kill(final RunningExchange exchange, final String role, final List<String> victims) {
        this.role = role;
        this.victims = List.copyOf(victims);
        this.processes = exchange.processes();
    }

    @Override
    public String description() {
        return "kill -9 of " + String.join(", ", victims) + " (" + role + ")";
    }

    @Override
    public void begin() {
        for (final String victim : victims) {
            pids.put(victim, processes.pid(victim));
            processes.hold(victim);
        }
        kill(processes, victims);
    }

    void kill(final Processes all, final List<String> names) {
        all.kill(names);
    }

    @Override
    public void heal() {
        victims.forEach(processes::release);
        pids.forEach((victim, pid) -> processes.awaitRestart(victim, pid, RESTARTED));
    }

    @Override
    public boolean stopsService() {
        return victims.stream().filter(RunningExchange.NODES::contains).count() > 1;
    }

    @Override
    public boolean endsSessions() {
        return stopsService();
    }
}
