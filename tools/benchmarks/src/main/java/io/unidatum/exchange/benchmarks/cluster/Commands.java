package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.CommandListener;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Sends the commands of an {@link OrderCycle} in an endless loop. Thread safe. */
final class Commands {
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterClient client;
    private final OrderCycle cycle;
    private final Traffic traffic;
    private final SplittableRandom random = new SplittableRandom();
    private int next;

    Commands(final ClusterClient client, final OrderCycle cycle, final Traffic traffic) {
        this.client = client;
        this.cycle = cycle;
        this.traffic = traffic;
    }

    Traffic traffic() {
        return traffic;
    }

    /** Sends the next command. Returns false, without advancing, if the client did not accept it. */
    synchronized boolean send(final CommandListener listener) {
        final int offset = prepare(1);
        final boolean isTaken =
                client.submit(cycle.buffer(), offset, cycle.offset(next + 1) - offset, TIMEOUT_NS, listener);
        next += isTaken ? 1 : 0;
        return isTaken;
    }

    /** Sends a batch with one command per listener. Returns false if the client did not accept it. */
    synchronized boolean sendBatch(final CommandListener... listeners) {
        final int offset = prepare(listeners.length);
        final int length = cycle.offset(next + listeners.length) - offset;
        final boolean isTaken = client.submitBatch(cycle.buffer(), offset, length, TIMEOUT_NS, listeners);
        next += isTaken ? listeners.length : 0;
        return isTaken;
    }

    private int prepare(final int count) {
        if (next + count > cycle.size()) {
            next = 0;
        }
        final long validUntil = client.clusterTimeNs() + traffic.validNs();
        for (int i = next; i < next + count; i++) {
            OrderCycle.stamp(cycle.buffer(), cycle.offset(i), random, validUntil);
        }
        return cycle.offset(next);
    }
}
