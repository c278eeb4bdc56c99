package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Takes one node's network link down and up at random intervals of 100 to 1,000 ms. */
public final class FlappingLink implements Fault {
    private static final int MIN_INTERVAL_MS = 100;
    private static final int SPREAD_MS = 900;

    private final NodeNetwork network;
    private final String node;
    private final String role;
    private final Random random;
    private Thread thread;
    private volatile boolean running;

    /** Creates the fault; the seed determines the intervals. */
    public FlappingLink(final NodeNetwork network, final String node, final String role, final long seed) {
        this.network = network;
        this.node = node;
        this.role = role;
        this.random = new Random(seed);
    }

    @Override
    public String description() {
        return "the cable of " + node + " (" + role + ") is pulled and plugged in repeatedly";
    }

    @Override
    public void begin() {
        running = true;
        thread = Daemons.start("flapping", this::flap);
    }

    @Override
    public void heal() {
        running = false;
        Unchecked.await(thread::join);
        network.plug(RunningExchange.NODES.indexOf(node), true);
    }

    private void flap() {
        final int member = RunningExchange.NODES.indexOf(node);
        boolean in = false;
        while (running) {
            network.plug(member, in);
            in = !in;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MIN_INTERVAL_MS + random.nextInt(SPREAD_MS)));
        }
    }
}
