package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.runner.Baton;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Plays an {@link OrderCycle} on a state machine as a node would. The commands are encoded into a stretch of log before
 * the clock starts, and the responses are decoded after it stops, because both are a gateway's work.
 */
public final class Replay {
    static final int DEFAULT_GROUP = 64;

    private static final int STRETCH_COMMANDS = 1 << 15;
    private static final int MAX_RESPONSE_PER_COMMAND = 256;
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int CANCEL_ID = BLOCK + CancelOrderDecoder.orderIdEncodingOffset();
    private static final int AMEND_ID = BLOCK + AmendOrderDecoder.orderIdEncodingOffset();

    private final CommandLog log = new CommandLog(STRETCH_COMMANDS);
    private final UnsafeBuffer responses =
            new UnsafeBuffer(ByteBuffer.allocateDirect(STRETCH_COMMANDS * MAX_RESPONSE_PER_COMMAND));
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[CommandRules.MAX_FIXED_LENGTH]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SplittableRandom requestIds = new SplittableRandom(1);
    private final CpuTime time = new CpuTime();
    private final Floor floor = new Floor();
    private final Cost unmeasured = new Cost();
    private final OrderCycle cycle;
    private final RecordingRing ring;
    private final ExchangeStateMachine machine;
    private final Ingress ingress;
    private final long validNs;
    private final long stepNs;
    private final int group;
    private final long startNs;
    private long now;
    private long orderIdShift;

    /**
     * Opens an exchange.
     *
     * @param group the number of commands per log entry, as far as the encoding version allows.
     * @param stepNs the cluster time per command.
     */
    Replay(final Shape shape, final OrderCycle cycle, final Traffic traffic, final int group, final long stepNs) {
        final Venue venue = new Venue(shape, traffic.encoding());
        this.cycle = cycle;
        this.group = group;
        this.stepNs = stepNs;
        ring = venue.ring;
        machine = venue.machine;
        ingress = traffic.hasGroups() ? new GroupIngress(machine, traffic) : new BatchIngress();
        validNs = traffic.validNs();
        startNs = machine.time();
        now = startNs;
    }

    /** Returns the bytes that a cycle of {@link Cycles#remote} adds to the event journal per command. */
    public static int journalBytesPerCommand(final OrderCycle cycle, final Traffic traffic) {
        final Cost cost = new Cost();
        new Replay(Shape.SMALL, cycle, traffic, DEFAULT_GROUP, Shape.SMALL.stepNs()).play(cost);
        return (int) cost.perCommand(cost.journalBytes);
    }

    /**
     * Plays the cycle once, and adds its measured commands to a cost.
     *
     * @throws IllegalStateException unless they have the same effect as on the generator's state machine.
     */
    void play(final Cost cost) {
        final long acceptedBefore = cost.accepted;
        final long tradesBefore = machine.tradeCount();
        orderIdShift = machine.acceptedOrderCount() - cycle.lastOrderId;
        play(0, cycle.from, unmeasured);
        play(cycle.from, cycle.to, cost);
        play(cycle.to, cycle.size(), unmeasured);
        check("accepted commands", cost.accepted - acceptedBefore, cycle.accepted);
        check("trades", machine.tradeCount() - tradesBefore, cycle.trades);
        check("open orders", machine.openOrderCount(), 0);
    }

    /** The cluster time since the first command, in ns. */
    long elapsedNs() {
        return now - startNs;
    }

    private void play(final int from, final int to, final Cost cost) {
        for (int next = from; next < to; next += STRETCH_COMMANDS) {
            Baton.pass();
            encode(next, Math.min(to, next + STRETCH_COMMANDS));
            final long position = ring.position();
            final long frames = ring.frames();
            final long orders = machine.acceptedOrderCount();
            time.start();
            final int end = execute(cost.entries);
            time.stop();
            cost.cpu += time.cpu();
            cost.wall += time.wall();
            cost.allocatedBytes += time.bytes();
            cost.orders += machine.acceptedOrderCount() - orders;
            cost.logBytes += log.end();
            cost.journalBytes += ring.position() - position;
            cost.floorCpu += floor.cpu(log, ring.frames() - frames, ring.position() - position);
            for (int at = 0; at < end; at += Integer.BYTES + responses.getInt(at)) {
                ingress.readOutcomes(responses, at + Integer.BYTES, responses.getInt(at), each -> count(each, cost));
            }
        }
    }

    private void encode(final int from, final int to) {
        log.clear();
        int next = from;
        while (next < to) {
            final int end = Math.min(to, next + group);
            ingress.begin();
            while (next < end && ingress.add(command, copy(next))) {
                next++;
                now += stepNs;
            }
            ingress.send(now, log);
        }
    }

    /** Prepares a command of the cycle for this repetition, and returns its length. */
    private int copy(final int index) {
        final int length = cycle.offset(index + 1) - cycle.offset(index);
        command.putBytes(0, cycle.buffer(), cycle.offset(index), length);
        OrderCycle.stamp(command, 0, requestIds, now + validNs);
        final int templateId = header.wrap(command, 0).templateId();
        if (templateId != NewOrderDecoder.TEMPLATE_ID) {
            final int field = templateId == CancelOrderDecoder.TEMPLATE_ID ? CANCEL_ID : AMEND_ID;
            final long orderId = command.getLong(field, ByteOrder.LITTLE_ENDIAN);
            command.putLong(field, orderId == 0 ? 0 : orderId + orderIdShift, ByteOrder.LITTLE_ENDIAN);
        }
        return length;
    }

    /** The measured loop. It copies each response, as a leader does, and returns the length of them all. */
    private int execute(final Histogram entries) {
        final UnsafeBuffer buffer = log.buffer();
        final int end = log.end();
        long lastNs = System.nanoTime();
        int limit = 0;
        int entry = 0;
        while (entry < end) {
            final int length = log.length(entry);
            final int responseLength = machine.onCommand(
                    log.timestamp(entry), CommandEncoders.GATEWAY, buffer, entry + CommandLog.HEADER_LENGTH, length);
            responses.putInt(limit, responseLength);
            responses.putBytes(limit + Integer.BYTES, machine.response(), 0, responseLength);
            limit += Integer.BYTES + responseLength;
            entry = CommandLog.next(entry, length);
            final long nowNs = System.nanoTime();
            entries.recordValue(Math.min(nowNs - lastNs, entries.getHighestTrackableValue()));
            lastNs = nowNs;
        }
        return limit;
    }

    private void count(final CommandOutcomeDecoder outcome, final Cost cost) {
        if (outcome.rejectReason() == RejectReason.NONE) {
            cost.accepted++;
        } else if (outcome.rejectReason() == RejectReason.OVERLOADED) {
            throw new IllegalStateException(String.format(
                    Locale.ROOT,
                    "OVERLOADED after %.1f s of cluster time: the build does not sustain this validity",
                    elapsedNs() / 1e9));
        }
    }

    private static void check(final String what, final long actual, final long expected) {
        if (actual != expected) {
            throw new IllegalStateException("the cycle ended with " + actual + " " + what + " instead of " + expected);
        }
    }
}
