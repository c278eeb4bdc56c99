package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A framed command that awaits its outcome, with its retry state. */
final class InFlightCommand {
    private static final int HEADER = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    final byte[] frame;
    final Key key;
    final long deadlineNs;
    final BinaryOutcomeListener listener;

    /** Whether the command places or changes orders, unlike a cancel or an empty mass quote. */
    final boolean isOrder;

    /** The epoch in which the command was sent; 0 if it is unsent, or is identified by its request id. */
    long epoch;

    long number;

    /** Number of connections that the command was written to. Each copy may have reached the cluster. */
    int copies;

    /** The {@code nanoTime} of the next retry on the current connection; 0 if none is scheduled. */
    long retryNs;

    long retryDelayNs;

    /** A request id. */
    record Key(long high, long low) {}

    InFlightCommand(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long validUntil,
            final long deadlineNs,
            final BinaryOutcomeListener listener) {
        frame = new byte[SimpleOpenFraming.HEADER_LENGTH + length];
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.length);
        buffer.putBytes(SimpleOpenFraming.HEADER_LENGTH, command, offset, length);
        buffer.putLong(HEADER + CommandHeaderDecoder.validUntilEncodingOffset(), validUntil, ByteOrder.LITTLE_ENDIAN);
        key = new Key(
                buffer.getLong(HEADER + CommandHeaderDecoder.requestIdHighEncodingOffset(), ByteOrder.LITTLE_ENDIAN),
                buffer.getLong(HEADER + CommandHeaderDecoder.requestIdLowEncodingOffset(), ByteOrder.LITTLE_ENDIAN));
        isOrder = isOrder(new MessageHeaderDecoder().wrap(command, offset), length);
        this.deadlineNs = deadlineNs;
        this.listener = listener;
    }

    /** Length of the command without its framing header. */
    int commandLength() {
        return frame.length - SimpleOpenFraming.HEADER_LENGTH;
    }

    boolean isNumbered() {
        return epoch != 0;
    }

    /** Whether an earlier copy may have been executed, regardless of the response to the latest one. */
    boolean hasOtherCopies() {
        return copies > 1;
    }

    private static boolean isOrder(final MessageHeaderDecoder header, final int length) {
        final int lengthWithoutLevels =
                MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength() + MassQuoteDecoder.QuotesDecoder.HEADER_SIZE;
        final boolean isEmptyQuote =
                header.templateId() == MassQuoteDecoder.TEMPLATE_ID && length == lengthWithoutLevels;
        return CommandRules.isOrder(header.templateId()) && !isEmptyQuote;
    }
}
