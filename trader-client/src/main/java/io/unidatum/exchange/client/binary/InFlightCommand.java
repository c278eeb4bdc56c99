package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.nio.ByteOrder;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A framed command that awaits its outcome, with its retry state. */
final class InFlightCommand {
    private static final int HEADER = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    final byte[] frame;
    final Key key;
    final long validUntil;
    final BinaryOutcomeListener listener;

    /** Whether the command places or changes orders, unlike a cancel or an empty mass quote. */
    final boolean isOrder;

    final boolean reducesRisk;
    final int templateId;

    long deadlineNs;

    /** The position in the order of submission, from 1. */
    long index;

    /** The epoch in which the command was sent; 0 if it is unsent, or is identified by its request id. */
    long epoch;

    long number;

    /** Number of connections that the command was written to. Each copy may have reached the cluster. */
    int copies;

    /** The {@code nanoTime} of the next retry on the current connection; 0 if none is scheduled. */
    long retryNs;

    long retryDelayNs;

    /** The code with which a gateway last refused the command for the moment; NULL_VAL if none has. */
    RejectCode refusal = RejectCode.NULL_VAL;

    /** Whether the order must not be executed any more, so that its {@link Tombstone} is sent in its place. */
    boolean isRevoked;

    /** Whether the exchange is known to have the outcome, so that a further copy only replays it. */
    boolean isRemembered;

    /** A request id. */
    record Key(long high, long low) {
        static Key random() {
            final ThreadLocalRandom random = ThreadLocalRandom.current();
            return new Key(random.nextLong(), random.nextLong());
        }
    }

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
        templateId = new MessageHeaderDecoder().wrap(command, offset).templateId();
        reducesRisk = RiskReduction.appliesTo(command, offset);
        isOrder = CommandRules.isOrder(templateId) && !reducesRisk;
        this.validUntil = validUntil;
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

    /** Whether the command does nothing but cancel orders, so that its place among other cancels does not matter. */
    boolean isCancel() {
        return reducesRisk
                && templateId != SetDeadManTimerDecoder.TEMPLATE_ID
                && templateId != SetFirmDeadManTimerDecoder.TEMPLATE_ID;
    }

    /** Whether the command is a mass quote whose outcome is followed by QuoteResults. */
    boolean reportsLevels() {
        if (templateId != MassQuoteDecoder.TEMPLATE_ID) {
            return false;
        }
        final MassQuoteDecoder quote = new MassQuoteDecoder()
                .wrapAndApplyHeader(
                        new UnsafeBuffer(frame), SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderDecoder());
        return (quote.flags().getRaw() & QuoteSummary.FLAGS) != 0;
    }

    /** Returns a view of a field, which is empty or short if the command's block ends before it. */
    DirectBuffer field(final int encodingOffset, final int length) {
        final int start = Math.min(HEADER + encodingOffset, frame.length);
        return new UnsafeBuffer(frame, start, Math.min(length, frame.length - start));
    }
}
