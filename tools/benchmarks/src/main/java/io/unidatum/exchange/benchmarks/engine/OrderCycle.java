package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.SetPrincipalDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The engine benchmark's flow, pre-encoded for a remote exchange. It starts and ends with empty books and refers to
 * orders only by client order id, so it can be repeated. The sender must set a new request id and expiry time on each
 * command.
 */
public final class OrderCycle {
    private static final int FRAME_ALIGNMENT = 32;
    private static final int FRAME_HEADER = 32;
    private static final long VALID_NS = 100_000_000;
    /** An upper bound on the commands that fill the books before the flow and empty them after it. */
    private static final int MAX_FILL_AND_DRAIN = 4 * Shape.SMALL.restingOrders();

    private final List<OpeningCommand> opening = new ArrayList<>();
    private final UnsafeBuffer buffer;
    private final int[] offsets;
    private final int frameLength;
    private int size;

    /**
     * Generates the cycle.
     *
     * @param commands the number of commands, excluding those that fill and empty the books.
     */
    public OrderCycle(final int commands, final long seed) {
        final CommandEncoders encoders = new CommandEncoders(seed);
        final Twin twin = new Twin((key, command, length) -> {
            final byte[] bytes = new byte[length];
            command.getBytes(0, bytes);
            opening.add(new OpeningCommand(key.equals(CommandEncoders.OPERATOR), bytes));
        });
        twin.open(Shape.SMALL, encoders);
        final Flow flow = new Flow(Shape.SMALL, twin, encoders, seed, VALID_NS);
        flow.nameByClient();
        final CommandLog log = new CommandLog(Math.max(commands, MAX_FILL_AND_DRAIN));
        offsets = new int[commands + MAX_FILL_AND_DRAIN + 1];
        buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(log.buffer().capacity()));
        flow.fill(log, MAX_FILL_AND_DRAIN);
        append(log);
        final long before = twin.generatorRing.position();
        flow.next(log, commands);
        append(log);
        final long bytes = (twin.generatorRing.position() - before) / commands;
        frameLength = BitUtil.align((int) bytes - FRAME_ALIGNMENT / 2, FRAME_ALIGNMENT) - FRAME_HEADER;
        flow.target(0, 1);
        flow.drain(log, MAX_FILL_AND_DRAIN);
        append(log);
        log.free();
    }

    /** Returns the set-up commands in execution order, with the given public keys inserted. */
    public List<OpeningCommand> opening(final byte[] operatorKey, final byte[] gatewayKey) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (final OpeningCommand command : opening) {
            final UnsafeBuffer bytes = new UnsafeBuffer(command.bytes());
            final int templateId = header.wrap(bytes, 0).templateId();
            if (templateId == GenesisDecoder.TEMPLATE_ID) {
                bytes.putBytes(
                        MessageHeaderDecoder.ENCODED_LENGTH + GenesisDecoder.operatorKeyEncodingOffset(), operatorKey);
            } else if (templateId == SetPrincipalDecoder.TEMPLATE_ID) {
                bytes.putBytes(
                        MessageHeaderDecoder.ENCODED_LENGTH + SetPrincipalDecoder.publicKeyEncodingOffset(),
                        gatewayKey);
            }
        }
        return opening;
    }

    /** The number of commands in the cycle. */
    public int size() {
        return size;
    }

    /** Returns the contiguous commands, including their SBE headers. Senders write request ids into this buffer. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the buffer offset at which a command starts, which is also the end of the previous command. */
    public int offset(final int index) {
        return offsets[index];
    }

    /** Returns the average journal frame length per command in bytes, excluding the frame header. */
    public int frameLength() {
        return frameLength;
    }

    private void append(final CommandLog log) {
        int entry = 0;
        while (entry < log.end()) {
            final int length = log.length(entry);
            buffer.putBytes(offsets[size], log.buffer(), entry + CommandLog.HEADER_LENGTH, length);
            offsets[size + 1] = offsets[size] + length;
            size++;
            entry = CommandLog.next(entry, length);
        }
    }

    /**
     * A command that sets up the exchange.
     *
     * @param isFromOperator true if the operator sends it, false if the gateway does.
     */
    public record OpeningCommand(boolean isFromOperator, byte[] bytes) {}
}
