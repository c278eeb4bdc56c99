package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the commands of an {@link OrderCycle} in an endless loop. Thread safe. */
final class Commands {
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    /** The validity period is short because the cluster remembers at most two million unexpired commands. */
    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int ID_HIGH =
            MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.requestIdHighEncodingOffset();
    private static final int ID_LOW =
            MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.requestIdLowEncodingOffset();
    private static final int VALID_UNTIL =
            MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.validUntilEncodingOffset();

    private final ClusterClient client;
    private final OrderCycle cycle;
    private final SplittableRandom random = new SplittableRandom();
    private int next;

    Commands(final ClusterClient client, final OrderCycle cycle) {
        this.client = client;
        this.cycle = cycle;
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
        final UnsafeBuffer buffer = cycle.buffer();
        final long validUntil = client.clusterTimeNs() + VALID_NS;
        for (int i = next; i < next + count; i++) {
            final int offset = cycle.offset(i);
            buffer.putLong(offset + ID_HIGH, random.nextLong(), ByteOrder.LITTLE_ENDIAN);
            buffer.putLong(offset + ID_LOW, random.nextLong(), ByteOrder.LITTLE_ENDIAN);
            buffer.putLong(offset + VALID_UNTIL, validUntil, ByteOrder.LITTLE_ENDIAN);
        }
        return cycle.offset(next);
    }
}
