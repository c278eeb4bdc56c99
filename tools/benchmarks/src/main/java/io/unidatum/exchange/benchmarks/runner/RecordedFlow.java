package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the accepted commands and the trades in a {@link JournalFile}. It leaves out times, request ids and sequences,
 * and all else that may differ between builds and encoding versions.
 */
final class RecordedFlow implements AutoCloseable {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final JournalFrameDecoder frame = new JournalFrameDecoder();
    private final FrameEvents events = new FrameEvents();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final Path file;
    private final DataInputStream in;
    private long unread;

    RecordedFlow(final Path file) throws IOException {
        this.file = file;
        unread = Files.size(file);
        in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), JournalFile.BUFFER_LENGTH));
    }

    /** Returns the next command or trade, or null at the end. */
    Record next() throws IOException {
        Record item = null;
        while (item == null && nextEvent()) {
            item = decode(events.buffer(), events.offset());
        }
        return item;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    private boolean nextEvent() throws IOException {
        while (!events.next()) {
            if (unread == 0) {
                return false;
            }
            final byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            unread -= Integer.BYTES + bytes.length;
            final String fault =
                    events.wrap(frame.wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, header), bytes.length);
            if (fault != null) {
                throw new ComparisonException("this build cannot read " + file + ": " + fault);
            }
        }
        return true;
    }

    private Record decode(final DirectBuffer buffer, final int offset) {
        return switch (events.header().templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> Order.of(accepted.wrapAndApplyHeader(buffer, offset, header));
            case OrderAmendedDecoder.TEMPLATE_ID -> Amendment.of(amended.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID -> Cancel.of(cancelled.wrapAndApplyHeader(buffer, offset, header));
            case TradeDecoder.TEMPLATE_ID -> Trade.of(trade.wrapAndApplyHeader(buffer, offset, header));
            default -> null;
        };
    }

    record Order(
            long orderId,
            long account,
            long instrumentId,
            Side side,
            OrderType type,
            TimeInForce timeInForce,
            long price,
            long quantity,
            String clientOrderId) {
        static Order of(final OrderAcceptedDecoder event) {
            return new Order(
                    event.orderId(),
                    event.account(),
                    event.instrumentId(),
                    event.side(),
                    event.orderType(),
                    event.timeInForce(),
                    event.price(),
                    event.quantity(),
                    event.clientOrderId());
        }
    }

    record Amendment(long orderId, long price, long quantity) {
        static Amendment of(final OrderAmendedDecoder event) {
            return new Amendment(event.orderId(), event.newPrice(), event.newQuantity());
        }
    }

    record Cancel(long orderId, long quantity) {
        static Cancel of(final OrderCancelledDecoder event) {
            return new Cancel(event.orderId(), event.cancelledQuantity());
        }
    }

    record Trade(long makerOrderId, long takerOrderId, long price, long quantity, long makerFee, long takerFee) {
        static Trade of(final TradeDecoder event) {
            return new Trade(
                    event.makerOrderId(),
                    event.takerOrderId(),
                    event.price(),
                    event.quantity(),
                    event.makerFee(),
                    event.takerFee());
        }
    }
}
