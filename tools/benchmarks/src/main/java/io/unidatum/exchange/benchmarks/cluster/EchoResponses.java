package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.ShortOutcome;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeEncoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.GroupOutcomeEncoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes a successful outcome for every command, in the format that the cluster client expects. */
final class EchoResponses {
    private static final long EPOCH = 1;
    private static final int OUTCOME_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + CommandOutcomeEncoder.BLOCK_LENGTH;
    private static final int REQUEST_ID_LOW = CommandHeaderDecoder.requestIdLowEncodingOffset();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandRules.MAX_GROUP_COMMANDS * OUTCOME_LENGTH]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder responseHeader = new MessageHeaderEncoder();
    private final CommandOutcomeEncoder outcome = new CommandOutcomeEncoder();
    private final ClusterTimeEncoder clusterTime = new ClusterTimeEncoder();
    private final CommandGroupDecoder group = new CommandGroupDecoder();
    private final GroupOutcomeEncoder groupOutcome = new GroupOutcomeEncoder();
    private int count;

    /**
     * Encodes the response to one log message.
     *
     * @return the length of the response in {@link #buffer()}, which for a batch or group includes all outcomes.
     */
    int respond(final long timestamp, final DirectBuffer message, final int offset, final int length) {
        count = 0;
        header.wrap(message, offset);
        if (header.templateId() == ClusterTimeQueryDecoder.TEMPLATE_ID) {
            clusterTime.wrapAndApplyHeader(buffer, 0, responseHeader).time(timestamp);
            return MessageHeaderEncoder.ENCODED_LENGTH + clusterTime.encodedLength();
        }
        if (header.templateId() == CommandGroupDecoder.TEMPLATE_ID) {
            group.wrapAndApplyHeader(message, offset, header);
            return respondToGroup(timestamp);
        }
        if (header.templateId() != BatchDecoder.TEMPLATE_ID) {
            add(timestamp, message, offset);
            return OUTCOME_LENGTH;
        }
        int position = offset + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        while (position < offset + length) {
            header.wrap(message, position);
            add(timestamp, message, position);
            position += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        }
        return count * OUTCOME_LENGTH;
    }

    /** Returns the number of commands in the last message, or 0 if it was a time query. */
    int count() {
        return count;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    private int respondToGroup(final long timestamp) {
        count = group.count();
        final int start = MessageHeaderEncoder.ENCODED_LENGTH + GroupOutcomeEncoder.BLOCK_LENGTH;
        // A short outcome of zeros accepts its command.
        buffer.setMemory(start, count * ShortOutcome.FIXED_LENGTH, (byte) 0);
        groupOutcome
                .wrapAndApplyHeader(buffer, 0, responseHeader)
                .epoch(group.epoch())
                .firstNumber(group.firstNumber())
                .count(count)
                .refusal(RejectReason.NONE)
                .time(timestamp);
        return start + count * ShortOutcome.FIXED_LENGTH;
    }

    private void add(final long timestamp, final DirectBuffer message, final int command) {
        final int envelope = command + MessageHeaderDecoder.ENCODED_LENGTH;
        outcome.wrapAndApplyHeader(buffer, count++ * OUTCOME_LENGTH, responseHeader)
                .requestIdHigh(message.getLong(envelope))
                .requestIdLow(message.getLong(envelope + REQUEST_ID_LOW))
                .commandTemplateId(header.templateId())
                .rejectReason(RejectReason.NONE)
                .replayed(BooleanType.FALSE)
                .orderId(header.templateId() == OpenSenderDecoder.TEMPLATE_ID ? EPOCH : 0)
                .time(timestamp);
    }
}
