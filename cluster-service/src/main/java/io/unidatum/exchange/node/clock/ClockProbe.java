package io.unidatum.exchange.node.clock;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.Publication;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The message with which members ask for each other's clocks and answer. It travels on Aeron's consensus channel, so
 * it reaches every member that can vote. Its header names Aeron's schema and a template that Aeron does not use.
 * Fields may only be appended. Not thread safe.
 */
final class ClockProbe {
    private static final int TEMPLATE_ID = 30_001;
    private static final int SENDER_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int IS_ANSWER_OFFSET = SENDER_OFFSET + Integer.BYTES;
    private static final int SENT_OFFSET = IS_ANSWER_OFFSET + Integer.BYTES;
    private static final int SYSTEM_TIME_OFFSET = SENT_OFFSET + Long.BYTES;
    private static final int EXCHANGE_TIME_OFFSET = SYSTEM_TIME_OFFSET + Long.BYTES;
    private static final int LENGTH = EXCHANGE_TIME_OFFSET + Long.BYTES;

    private final UnsafeBuffer outbound = new UnsafeBuffer(new byte[LENGTH]);
    private final UnsafeBuffer inbound = new UnsafeBuffer(new byte[LENGTH]);

    ClockProbe(final int memberId) {
        new MessageHeaderEncoder()
                .wrap(outbound, 0)
                .blockLength(LENGTH - MessageHeaderEncoder.ENCODED_LENGTH)
                .templateId(TEMPLATE_ID)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(MessageHeaderEncoder.SCHEMA_VERSION);
        outbound.putInt(SENDER_OFFSET, memberId, LITTLE_ENDIAN);
    }

    /** Sends a question, and returns whether the publication took it. The answer repeats {@code nowNs}. */
    boolean ask(final Publication publication, final long nowNs) {
        return send(publication, false, nowNs, 0, 0);
    }

    /** Answers the question that was read last. A lost answer is not repeated, because another question follows. */
    void answer(final Publication publication, final long systemTimeNs, final long exchangeTimeNs) {
        send(publication, true, sentNs(), systemTimeNs, exchangeTimeNs);
    }

    /** Reads a message, and returns false if it is not a probe. */
    boolean read(final DirectBuffer buffer, final int offset, final int length) {
        if (length < LENGTH
                || buffer.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN)
                        != TEMPLATE_ID) {
            return false;
        }
        inbound.putBytes(0, buffer, offset, LENGTH);
        return true;
    }

    int senderId() {
        return inbound.getInt(SENDER_OFFSET, LITTLE_ENDIAN);
    }

    boolean isAnswer() {
        return inbound.getInt(IS_ANSWER_OFFSET, LITTLE_ENDIAN) != 0;
    }

    /** When the question was sent, by the monotonic clock of the member that asked. */
    long sentNs() {
        return inbound.getLong(SENT_OFFSET, LITTLE_ENDIAN);
    }

    long systemTimeNs() {
        return inbound.getLong(SYSTEM_TIME_OFFSET, LITTLE_ENDIAN);
    }

    long exchangeTimeNs() {
        return inbound.getLong(EXCHANGE_TIME_OFFSET, LITTLE_ENDIAN);
    }

    private boolean send(
            final Publication publication,
            final boolean isAnswer,
            final long sentNs,
            final long systemTimeNs,
            final long exchangeTimeNs) {
        outbound.putInt(IS_ANSWER_OFFSET, isAnswer ? 1 : 0, LITTLE_ENDIAN);
        outbound.putLong(SENT_OFFSET, sentNs, LITTLE_ENDIAN);
        outbound.putLong(SYSTEM_TIME_OFFSET, systemTimeNs, LITTLE_ENDIAN);
        outbound.putLong(EXCHANGE_TIME_OFFSET, exchangeTimeNs, LITTLE_ENDIAN);
        return publication != null && publication.offer(outbound) > 0;
    }
}
