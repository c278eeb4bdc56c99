package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.List;

/** Stops a process with SIGTERM, as in a planned restart, and keeps it down until the fault is healed. */
public class Stop extends Kill {
    private final String description;

    public Stop(final RunningExchange exchange, final String role, final String victim) {
        super(exchange, role, List.of(victim));
        description = "SIGTERM of " + victim + " (" + role + ")";
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    void kill(final Processes processes, final List<String> victims) {
        victims.forEach(processes::terminate);
    }
}
