package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.GroupOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.DirectBuffer;

/** Decodes a GroupOutcome and the outcomes that are packed behind it. Does not allocate. Not thread safe. */
public final class GroupOutcomeReader {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int MIN_OUTCOME_LENGTH = BLOCK + CommandOutcomeDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GroupOutcomeDecoder group = new GroupOutcomeDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private final MessageUnpacker outcomes = new MessageUnpacker(
            CommandRules.MAX_GROUP_COMMANDS,
            CommandRules.MAX_GROUP_COMMANDS * MessagePacker.maxPackedLength(CommandRules.MAX_FIXED_LENGTH));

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
        final int packed = BLOCK + header.blockLength();
        if (header.schemaId() != GroupOutcomeDecoder.SCHEMA_ID
                || header.templateId() != GroupOutcomeDecoder.TEMPLATE_ID
                || header.blockLength() < GroupOutcomeDecoder.BLOCK_LENGTH
                || packed > length) {
            return false;
        }
        group.wrap(buffer, offset + BLOCK, header.blockLength(), GroupOutcomeDecoder.SCHEMA_VERSION);
        if (!outcomes.unpack(buffer, offset + packed, length - packed, count())) {
            return false;
        }
        for (int i = 0; i < count(); i++) {
            if (outcomes.length(i) < MIN_OUTCOME_LENGTH) {
                return false;
            }
        }
        return true;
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

    /** Returns the outcome of the command with the number {@code firstNumber() + index}. The decoder is reused. */
    public CommandOutcomeDecoder outcome(final int index) {
        header.wrap(outcomes.buffer(), outcomes.offset(index));
        return outcome.wrap(
                outcomes.buffer(), outcomes.offset(index) + BLOCK, outcomes.length(index) - BLOCK, header.version());
    }

    /** Whether an outcome is a PASSED_OVER or IN_DOUBT for the gateway's number, rather than for the client's. */
    public boolean rejectsNumber(final int index) {
        return outcomes.isMarked(index);
    }
}
