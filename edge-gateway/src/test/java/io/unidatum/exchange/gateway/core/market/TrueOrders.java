package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.binary.PublicBook;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/** The orders of one book as a state machine's snapshot lists them: bids and then asks, in matching priority. */
final class TrueOrders implements SnapshotMessageHandler {
    private final OrderStateDecoder order = new OrderStateDecoder();
    private final List<BookEntry> orders = new ArrayList<>();
    private final long instrumentId;

    TrueOrders(final long instrumentId) {
        this.instrumentId = instrumentId;
    }

    /** Returns a client's book in the same form. */
    static List<BookEntry> of(final PublicBook book) {
        return Stream.concat(
                        book.bids().stream()
                                .map(each -> new BookEntry(Side.BUY, each.price(), each.id(), each.quantity())),
                        book.asks().stream()
                                .map(each -> new BookEntry(Side.SELL, each.price(), each.id(), each.quantity())))
                .toList();
    }

    List<BookEntry> orders() {
        return orders;
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (templateId == OrderStateDecoder.TEMPLATE_ID) {
            order.wrap(buffer, offset, blockLength, version);
            if (order.instrumentId() == instrumentId && order.place() == OrderPlace.BOOK) {
                orders.add(new BookEntry(order.side(), order.price(), order.publicId(), order.visible()));
            }
        }
    }
}
