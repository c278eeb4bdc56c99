package io.unidatum.exchange.node.service;

import static io.aeron.logbuffer.FrameDescriptor.UNFRAGMENTED;
import static io.aeron.logbuffer.FrameDescriptor.frameFlags;
import static io.aeron.logbuffer.FrameDescriptor.frameLengthVolatile;
import static io.aeron.logbuffer.FrameDescriptor.frameType;
import static io.aeron.protocol.DataHeaderFlyweight.HDR_TYPE_DATA;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Passes upcoming commands from the Raft log to the state machine in groups, for prefetching. Aeron delivers fragments
 * in their term buffer, so later frames are visible, including ones that are uncommitted or not fully written. The
 * state machine therefore treats them only as hints. The scan stays within the term and stops at the first invalid
 * frame.
 *
 * <p>Not thread safe.
 */
public final class LogLookahead {
    private static final int COMMAND = DataHeaderFlyweight.HEADER_LENGTH + AeronCluster.SESSION_HEADER_LENGTH;
    private static final int TEMPLATE_ID =
            DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int SCHEMA_ID =
            DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.schemaIdEncodingOffset();

    private final ExchangeStateMachine machine;
    /** The term buffer and offset range of the last group. */
    private DirectBuffer term;

    private int from;
    private int to;
    private long commands;
    private long groups;

    public LogLookahead(final ExchangeStateMachine machine) {
        this.machine = machine;
    }

    /**
     * Called before a command is executed. If it is not in the current group, starts a new group with it and the
     * commands after it. Never throws.
     *
     * @param buffer the term buffer that contains the command's frame.
     */
    public void onCommand(final DirectBuffer buffer, final int frameOffset) {
        if (buffer == term && frameOffset >= from && frameOffset < to) {
            return;
        }
        if (buffer instanceof UnsafeBuffer frames) {
            term = buffer;
            from = frameOffset;
            to = expectFrom(frames, frameOffset);
            groups++;
            machine.prepare();
        }
    }

    /** The number of commands seen in advance, not counting the first of each group. */
    long commandsAhead() {
        return commands - groups;
    }

    /** Passes a group of commands to the state machine and returns the offset after the group. */
    private int expectFrom(final UnsafeBuffer frames, final int start) {
        final int end = frames.capacity();
        int offset = start;
        boolean hasRoom = true;
        while (hasRoom && offset >= 0 && offset <= end - DataHeaderFlyweight.HEADER_LENGTH) {
            final int length = frameLengthVolatile(frames, offset);
            if (length < DataHeaderFlyweight.HEADER_LENGTH || length > end - offset) {
                break;
            }
            if (isCommand(frames, offset, length)) {
                commands++;
                hasRoom = machine.expect(frames, offset + COMMAND, length - COMMAND);
            }
            offset += BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
        }
        return offset;
    }

    private static boolean isCommand(final UnsafeBuffer frames, final int offset, final int length) {
        return length >= COMMAND
                && frameType(frames, offset) == HDR_TYPE_DATA
                && (frameFlags(frames, offset) & UNFRAGMENTED) == UNFRAGMENTED
                && word(frames, offset + TEMPLATE_ID) == SessionMessageHeaderDecoder.TEMPLATE_ID
                && word(frames, offset + SCHEMA_ID) == MessageHeaderDecoder.SCHEMA_ID;
    }

    private static int word(final UnsafeBuffer frames, final int offset) {
        return frames.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }
}
