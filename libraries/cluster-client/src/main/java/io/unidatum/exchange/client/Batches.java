package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** Parses and validates the contiguous commands of a batch. */
final class Batches {
    /** Maximum length in bytes of a batched command other than a mass quote. */
    static final int MAX_INNER_LENGTH = CommandRules.MAX_FIXED_LENGTH;

    private static final int MIN_INNER_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private Batches() {}

    /** Returns the length of a message in a valid batch, including its header. */
    static int messageLength(final DirectBuffer buffer, final int offset) {
        return CommandRules.lengthInBatch(buffer, offset, buffer.capacity() - offset);
    }

    /**
     * Counts the commands.
     *
     * @throws IllegalArgumentException if there are none or too many, or one is truncated or not allowed in a batch.
     */
    static int count(final DirectBuffer commands, final int offset, final int length) {
        int position = offset;
        int count = 0;
        while (position < offset + length) {
            final int messageLength = CommandRules.lengthInBatch(commands, position, offset + length - position);
            if (messageLength < MIN_INNER_LENGTH
                    || messageLength > CommandRules.maxLengthInBatch(templateId(commands, position))) {
                throw new IllegalArgumentException("command " + count + " of a batch has the wrong length");
            }
            requireKind(commands, position, count);
            position += messageLength;
            count++;
        }
        if (count < 1 || count > ClusterClient.MAX_BATCH_COMMANDS) {
            throw new IllegalArgumentException(
                    "a batch has 1 to " + ClusterClient.MAX_BATCH_COMMANDS + " commands, not " + count);
        }
        if (length > CommandRules.MAX_BATCH_LENGTH) {
            throw new IllegalArgumentException(
                    "a batch has at most " + CommandRules.MAX_BATCH_LENGTH + " bytes, not " + length);
        }
        return count;
    }

    /** Checks that the batch is valid and has one listener per command. */
    static void require(final DirectBuffer commands, final int offset, final int length, final int listeners) {
        final int count = count(commands, offset, length);
        if (count != listeners) {
            throw new IllegalArgumentException("a batch of " + count + " commands has " + listeners + " listeners");
        }
    }

    private static void requireKind(final DirectBuffer commands, final int position, final int index) {
        final int schemaId = unsigned(commands, position + MessageHeaderDecoder.schemaIdEncodingOffset());
        final int templateId = templateId(commands, position);
        if (schemaId != NewOrderDecoder.SCHEMA_ID || !CommandRules.mayBeInBatch(templateId)) {
            throw new IllegalArgumentException(
                    "command " + index + " cannot be part of a batch: schema " + schemaId + ", template " + templateId);
        }
    }

    private static int templateId(final DirectBuffer commands, final int position) {
        return unsigned(commands, position + MessageHeaderDecoder.templateIdEncodingOffset());
    }

    private static int unsigned(final DirectBuffer buffer, final int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }
}
