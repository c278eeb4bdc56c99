package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;

/** Suspends a process with SIGSTOP, as if its host had frozen, and resumes it when healed. */
public final class Pause implements Fault {
    private final String who;
    private final String victim;
    private final Processes processes;
    private long pid;

    public Pause(final RunningExchange exchange, final String who, final String victim) {
        this.who = who;
        this.victim = victim;
        this.processes = exchange.processes();
    }

    @Override
    public String description() {
        return "SIGSTOP of " + victim + " (" + who + ")";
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
