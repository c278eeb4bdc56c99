package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderEncoder;
import io.unidatum.exchange.sbe.session.BalanceQueryEncoder;
import io.unidatum.exchange.sbe.session.HeartbeatEncoder;
import io.unidatum.exchange.sbe.session.LogoutEncoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.NumberedEncoder;
import io.unidatum.exchange.sbe.session.OrderQueryEncoder;
import io.unidatum.exchange.sbe.session.ReferenceDataQueryEncoder;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the frames that the client composes itself. */
final class SessionFrames {
    private static final int MESSAGE = SimpleOpenFraming.HEADER_LENGTH;
    private static final int BLOCK = MESSAGE + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int MIN_COMMAND_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private SessionFrames() {}

    static byte[] heartbeat() {
        final byte[] frame = new byte[BLOCK + HeartbeatEncoder.BLOCK_LENGTH];
        final UnsafeBuffer buffer = framed(frame);
        new HeartbeatEncoder()
                .wrapAndApplyHeader(buffer, MESSAGE, new MessageHeaderEncoder())
                .time(0)
                .eventsThrough(0)
                .stale(BooleanType.FALSE);
        return frame;
    }

    static byte[] logout() {
        final byte[] frame = new byte[BLOCK + LogoutEncoder.BLOCK_LENGTH];
        final UnsafeBuffer buffer = framed(frame);
        new LogoutEncoder()
                .wrapAndApplyHeader(buffer, MESSAGE, new MessageHeaderEncoder())
                .reason(LogoutReason.CLIENT)
                .text("");
        return frame;
    }

    static byte[] openSender(final InFlightCommand.Key key, final int window, final long validUntil) {
        final byte[] frame = new byte[BLOCK + OpenSenderEncoder.BLOCK_LENGTH];
        new CommandEncoder(framed(frame), MESSAGE)
                .requestId(key.high(), key.low())
                .validUntil(validUntil)
                .openSender()
                .window(window);
        return frame;
    }

    static byte[] referenceDataQuery(final InFlightCommand.Key key, final boolean isSubscription) {
        final byte[] frame = newFrame(ReferenceDataQueryEncoder.BLOCK_LENGTH);
        new ReferenceDataQueryEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame), MESSAGE, new MessageHeaderEncoder())
                .requestIdHigh(key.high())
                .requestIdLow(key.low())
                .subscribe(isSubscription ? BooleanType.TRUE : BooleanType.FALSE);
        return frame;
    }

    static byte[] orderQuery(final InFlightCommand.Key key, final long orderId, final String clientOrderId) {
        final byte[] frame = newFrame(OrderQueryEncoder.BLOCK_LENGTH);
        new OrderQueryEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame), MESSAGE, new MessageHeaderEncoder())
                .requestIdHigh(key.high())
                .requestIdLow(key.low())
                .orderId(orderId)
                .clientOrderId(clientOrderId);
        return frame;
    }

    static byte[] balanceQuery(final InFlightCommand.Key key) {
        final byte[] frame = newFrame(BalanceQueryEncoder.BLOCK_LENGTH);
        new BalanceQueryEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(frame), MESSAGE, new MessageHeaderEncoder())
                .requestIdHigh(key.high())
                .requestIdLow(key.low());
        return frame;
    }

    /** Returns a frame with its framing header, and with room for an SBE header and a block. */
    static byte[] newFrame(final int blockLength) {
        final byte[] frame = new byte[BLOCK + blockLength];
        framed(frame);
        return frame;
    }

    /** Wraps the command or batch of a frame in a Numbered message. */
    static byte[] numbered(final long epoch, final long number, final byte[] inner) {
        final int length = inner.length - MESSAGE;
        final byte[] frame = new byte[BLOCK + NumberedEncoder.BLOCK_LENGTH + length];
        new NumberedEncoder()
                .wrapAndApplyHeader(framed(frame), MESSAGE, new MessageHeaderEncoder())
                .epoch(epoch)
                .number(number);
        System.arraycopy(inner, MESSAGE, frame, frame.length - length, length);
        return frame;
    }

    /** Wraps commands in a batch envelope. */
    static byte[] batch(final List<InFlightCommand> flights) {
        int length = BLOCK + BatchDecoder.BLOCK_LENGTH;
        for (final InFlightCommand flight : flights) {
            length += flight.commandLength();
        }
        final byte[] frame = new byte[length];
        final UnsafeBuffer buffer = framed(frame);
        final InFlightCommand.Key first = flights.get(0).key;
        new CommandEncoder(buffer, MESSAGE)
                .requestId(first.high(), first.low())
                .validUntil(Long.MAX_VALUE)
                .batch()
                .count(flights.size());
        int position = BLOCK + BatchDecoder.BLOCK_LENGTH;
        for (final InFlightCommand flight : flights) {
            buffer.putBytes(position, flight.frame, MESSAGE, flight.commandLength());
            position += flight.commandLength();
        }
        return frame;
    }

    /** Returns the length of the command at an offset within a batch. */
    static int innerLength(final DirectBuffer commands, final int offset, final int end) {
        final int length = CommandRules.lengthInBatch(commands, offset, end - offset);
        if (length < MIN_COMMAND_LENGTH || length > CommandRules.MAX_LENGTH) {
            throw new IllegalArgumentException("the batch is truncated or contains an invalid command");
        }
        return length;
    }

    private static UnsafeBuffer framed(final byte[] frame) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.length);
        return buffer;
    }
}
