package io.unidatum.exchange.protocol;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.GroupOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decodes a GroupOutcome, and expands its {@link ShortOutcome}s into CommandOutcomes. Does not allocate. Not thread
 * safe.
 */
public final class GroupOutcomeReader {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GroupOutcomeDecoder group = new GroupOutcomeDecoder();
    private final int[] offsets = new int[CommandRules.MAX_GROUP_COMMANDS];
    private final UnsafeBuffer expanded = new UnsafeBuffer(new byte[BLOCK + CommandOutcomeEncoder.BLOCK_LENGTH]);
    private final CommandOutcomeEncoder encoder =
            new CommandOutcomeEncoder().wrapAndApplyHeader(expanded, 0, new MessageHeaderEncoder());
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();

    private long lastSequence;
    private boolean hasNewOutcome;

    /**
     * Reads a response, whose buffer must not change while this reader is in use.
     *
     * @param offset of its SBE header.
     * @return false if it is not a well-formed GroupOutcome.
     */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        if (length < BLOCK) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() != GroupOutcomeDecoder.SCHEMA_ID
                || header.templateId() != GroupOutcomeDecoder.TEMPLATE_ID
                || header.blockLength() < GroupOutcomeDecoder.BLOCK_LENGTH
                || header.blockLength() > length - BLOCK) {
            return false;
        }
        group.wrap(buffer, offset + BLOCK, header.blockLength(), GroupOutcomeDecoder.SCHEMA_VERSION);
        return count() <= offsets.length && findOutcomes(offset + BLOCK + header.blockLength(), offset + length);
    }

    public long epoch() {
        return group.epoch();
    }

    public long firstNumber() {
        return group.firstNumber();
    }

    /** The number of outcomes; 0 if the group was refused. */
    public int count() {
        return group.count();
    }

    /** NONE, or the reason why neither this group nor any later one of its epoch is executed. */
    public RejectReason refusal() {
        return group.refusal();
    }

    /**
     * Returns the outcome of the command with the number {@code firstNumber() + index}. The decoder and its buffer are
     * reused.
     */
    public CommandOutcomeDecoder outcome(final int index) {
        final int at = offsets[index];
        copyCodes(at);
        encoder.account(word(at + ShortOutcome.ACCOUNT_OFFSET))
                .orderId(word(at + ShortOutcome.ORDER_ID_OFFSET))
                .leavesQuantity(word(at + ShortOutcome.LEAVES_QUANTITY_OFFSET))
                .firstSequence(word(at + ShortOutcome.FIRST_SEQUENCE_OFFSET))
                .lastSequence(word(at + ShortOutcome.LAST_SEQUENCE_OFFSET));
        expandOptionalParts(flags(at), at + ShortOutcome.FIXED_LENGTH, firstNumber() + index);
        return outcome.wrap(expanded, BLOCK, CommandOutcomeDecoder.BLOCK_LENGTH, CommandOutcomeDecoder.SCHEMA_VERSION);
    }

    /** The highest sequence of any outcome's events; 0 if there are none. */
    public long lastSequence() {
        return lastSequence;
    }

    /** The cluster time at which the group was executed; 0 unless at least one outcome is not a stored one. */
    public long executionTime() {
        return hasNewOutcome ? group.time() : 0;
    }

    /** Whether an outcome is a PASSED_OVER or IN_DOUBT for the gateway's number, rather than for the client's. */
    public boolean rejectsNumber(final int index) {
        return (flags(offsets[index]) & ShortOutcome.REJECTS_NUMBER) != 0;
    }

    private boolean findOutcomes(final int start, final int end) {
        final int count = count();
        int at = start;
        lastSequence = 0;
        hasNewOutcome = false;
        for (int i = 0; i < count; i++) {
            if (end - at < ShortOutcome.FIXED_LENGTH) {
                return false;
            }
            final int flags = flags(at);
            if ((flags & ~ShortOutcome.KNOWN_FLAGS) != 0) {
                return false;
            }
            lastSequence = Math.max(lastSequence, word(at + ShortOutcome.LAST_SEQUENCE_OFFSET));
            hasNewOutcome |= (flags & ShortOutcome.IS_REPLAYED) == 0;
            offsets[i] = at;
            at += ShortOutcome.length(flags);
        }
        return at == end;
    }

    /** Copies the codes undecoded, so that the values of a later build survive. */
    private void copyCodes(final int at) {
        final DirectBuffer from = group.buffer();
        expanded.putByte(
                BLOCK + CommandOutcomeEncoder.orderStatusEncodingOffset(),
                from.getByte(at + ShortOutcome.ORDER_STATUS_OFFSET));
        expanded.putByte(
                BLOCK + CommandOutcomeEncoder.cancelReasonEncodingOffset(),
                from.getByte(at + ShortOutcome.CANCEL_REASON_OFFSET));
        expanded.putShort(
                BLOCK + CommandOutcomeEncoder.commandTemplateIdEncodingOffset(),
                from.getShort(at + ShortOutcome.TEMPLATE_ID_OFFSET));
        expanded.putShort(
                BLOCK + CommandOutcomeEncoder.rejectReasonEncodingOffset(),
                from.getShort(at + ShortOutcome.REJECT_REASON_OFFSET));
    }

    private void expandOptionalParts(final int flags, final int start, final long number) {
        int at = start;
        if ((flags & ShortOutcome.HAS_REQUEST_ID) == 0) {
            encoder.requestIdHigh(epoch()).requestIdLow(number);
        } else {
            encoder.requestIdHigh(word(at)).requestIdLow(word(at + Long.BYTES));
            at += ShortOutcome.REQUEST_ID_LENGTH;
        }
        if ((flags & ShortOutcome.HAS_FILLS) == 0) {
            encoder.filledQuantity(0).filledNotional(0).fee(0);
        } else {
            encoder.filledQuantity(word(at))
                    .filledNotional(word(at + Long.BYTES))
                    .fee(word(at + 2 * Long.BYTES));
            at += ShortOutcome.FILLS_LENGTH;
        }
        if ((flags & ShortOutcome.IS_REPLAYED) == 0) {
            encoder.replayed(BooleanType.FALSE).time(group.time());
        } else {
            encoder.replayed(BooleanType.TRUE).time(word(at));
        }
    }

    private int flags(final int at) {
        return Short.toUnsignedInt(group.buffer().getShort(at + ShortOutcome.FLAGS_OFFSET, LITTLE_ENDIAN));
    }

    private long word(final int at) {
        return group.buffer().getLong(at, LITTLE_ENDIAN);
    }
}
