package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;

/** Suspends a process with SIGSTOP, as if its host had frozen, and resumes it when healed. */
public final class Pause implements Fault {
    private final String role;
    private final String victim;
    private final Processes processes;
    private long pid;

    public Pause(final RunningExchange exchange, final String role, final String victim) {
        this.role = role;
        this.victim = victim;
        this.processes = exchange.processes();
    }

    @Override
    public String description() {
        return "SIGSTOP of " + victim + " (" + role + ")";
    }

    @Override
    public void begin() {
        pid = processes.pid(victim);
        processes.freeze(pid, true);
    }

    @Override
    public void heal() {
        if (ProcessHandle.of(pid).isPresent()) {
            processes.freeze(pid, false);
        }
    }
}
