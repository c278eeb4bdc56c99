package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Steps one node's clock, and steps it back when healed. No process may exit, and only a leader may hand over. */
public final class ClockStep implements Fault {
    private final RunningExchange exchange;
    private final SteppedClocks clocks;
    private final String node;
    private final String role;
    private final Duration step;
    private final List<String> wrong = new ArrayList<>();
    private long pid;
    private long elections;

    /** Creates the fault for an exchange whose nodes have adjustable clocks. A negative step sets the clock back. */
    public ClockStep(
            final RunningExchange exchange,
            final SteppedClocks clocks,
            final String node,
            final String role,
            final Duration step) {
        this.exchange = exchange;
        this.clocks = clocks;
        this.node = node;
        this.role = role;
        this.step = step;
    }

    @Override
    public String description() {
        return "the clock of " + node + " (" + role + ") is set " + Math.abs(step.toSeconds()) + " s "
                + (step.isNegative() ? "back" : "forward");
    }

    @Override
    public void begin() {
        pid = exchange.processes().pid(node);
        elections = exchange.cluster().elections();
        clocks.set(node, step);
    }

    @Override
    public void heal() {
        clocks.set(node, Duration.ZERO);
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        final long now = exchange.cluster().elections();
        if (now != elections && !role.equals("leader")) {
            wrong.add(description() + ": " + (now - elections) + " elections");
        }
        if (exchange.processes().pid(node) != pid) {
            wrong.add(description() + ": its process has ended");
        }
        verdict.check("setting a clock ends no node, and setting a follower's causes no election", wrong);
    }
}
