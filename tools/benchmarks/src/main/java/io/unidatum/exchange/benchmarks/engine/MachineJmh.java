package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * JMH benchmarks of single commands through the whole state machine of a small exchange. With {@code -prof gc} they
 * should report 0 bytes per operation.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(
        value = 1,
        jvmArgs = {
            "-Xms1g",
            "-Xmx1g",
            "-XX:+UseParallelGC",
            "-Dagrona.disable.bounds.checks=true",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED"
        })
public class MachineJmh {
    private static final int ORDER_ID =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandOutcomeDecoder.orderIdEncodingOffset();
    private static final int BUFFER_LENGTH = 512;
    private static final long STEP_NS = 400;
    private static final long VALID_NS = 1_000_000;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final CommandEncoders encoders = new CommandEncoders(1);
    private ExchangeStateMachine machine;
    private long now;

    /** Sets up a small exchange. */
    @Setup
    public void open() {
        final Venue venue = new Venue(new Shape("jmh", 1, 100, 0, 1 << 12, STEP_NS), EncodingVersions.LAST);
        machine = venue.machine;
        now = machine.time();
        // Zeroing the buffer once is enough, because every iteration encodes the same fields.
        buffer.setMemory(0, BUFFER_LENGTH, (byte) 0);
    }

    /** Encodes and executes a resting order and its cancel. Returns the length of the last response. */
    @Benchmark
    public int newAndCancel() {
        now += STEP_NS;
        final long account = Opening.FIRST_ACCOUNT;
        final long validUntil = now + VALID_NS;
        int length = encoders.newOrder(
                buffer, 0, account, validUntil, 1, Side.BUY, TimeInForce.GTC, 1_000 * Opening.TICK, Opening.LOT, now);
        machine.onCommand(now, CommandEncoders.GATEWAY, buffer, 0, length);
        final long orderId = machine.response().getLong(ORDER_ID, ByteOrder.LITTLE_ENDIAN);
        length = encoders.cancel(buffer, 0, account, validUntil, orderId, 0);
        return machine.onCommand(now, CommandEncoders.GATEWAY, buffer, 0, length);
    }

    /** Cancels an unknown order to measure the fixed overhead of a command. Returns the response length. */
    @Benchmark
    public int rejectedCancel() {
        now += STEP_NS;
        final int length = encoders.cancel(buffer, 0, Opening.FIRST_ACCOUNT, now + VALID_NS, Long.MAX_VALUE, 0);
        return machine.onCommand(now, CommandEncoders.GATEWAY, buffer, 0, length);
    }
}
