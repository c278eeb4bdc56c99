package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.PublicBook;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.publicdata.BookDecoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.OrderEventKind;
import io.unidatum.exchange.sbe.publicdata.OrderEventsDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** A subscriber of one book channel in SBE, which checks every sequence and checksum with the client library. */
final class BookReader implements MarketListener {
    final PublicBook book = new PublicBook("", DataChannel.NULL_VAL);
    final Subscription subscription;

    /** The checksum at each sequence at which the book was complete. */
    final Map<Long, Long> checksums = new HashMap<>();

    /** The order events of all updates. */
    final List<Event> events = new ArrayList<>();

    /** The number of further messages that the reader takes. */
    int room = Integer.MAX_VALUE;

    MarketMessage firstMessage;
    int snapshots;
    int messages;
    private boolean isInSnapshot;

    record Event(long sequence, OrderEventKind kind, long id, long quantity, long tradeId, long tradeQuantity) {}

    BookReader(final MarketHub hub, final Channel channel) {
        final InstrumentInfo instrument =
                TestInstruments.listed(1, "DEC/USD", 1, 2, "DEC", "USD", 1, 1, 1, 1, InstrumentStatus.OPEN, 0);
        subscription = hub.subscribe(this, channel, instrument, MarketHub.MAX_LEVELS, null);
    }

    List<BookEntry> entries() {
        return TrueOrders.of(book);
    }

    @Override
    public boolean isWritable() {
        return room > 0;
    }

    @Override
    public void send(final MarketMessage message) {
        if (firstMessage == null) {
            firstMessage = message;
        }
        room--;
        messages++;
        final UnsafeBuffer frame = new UnsafeBuffer(message.sbe());
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, SimpleOpenFraming.HEADER_LENGTH);
        if (header.templateId() == BookDecoder.TEMPLATE_ID) {
            final BookDecoder decoder = new BookDecoder().wrapAndApplyHeader(frame, header.offset(), header);
            assertThat(book.apply(decoder)).as("sequence and checksum").isTrue();
            snapshots += decoder.snapshot() == BooleanType.TRUE ? 1 : 0;
            checksums.put(decoder.sequence(), decoder.checksum());
        } else {
            onOrderEvents(new OrderEventsDecoder().wrapAndApplyHeader(frame, header.offset(), header));
        }
    }

    @Override
    public void encode(final MarketMessage message) {
        message.sbe();
    }

    @Override
    public void confirm(final MarketMessage confirmation) {
        assertThat(isInSnapshot).as("the confirmation follows the last page").isFalse();
    }

    private void onOrderEvents(final OrderEventsDecoder decoder) {
        assertThat(book.apply(decoder)).as("sequence and checksum").isTrue();
        if (decoder.snapshot() == BooleanType.TRUE) {
            snapshots++;
        } else if (!isInSnapshot) {
            for (final OrderEventsDecoder.EventsDecoder each :
                    decoder.sbeRewind().events()) {
                events.add(new Event(
                        each.sequence(),
                        each.kind(),
                        each.id(),
                        each.quantity(),
                        each.tradeId(),
                        each.tradeQuantity()));
            }
        }
        isInSnapshot = decoder.partial() == BooleanType.TRUE;
        if (!isInSnapshot) {
            checksums.put(decoder.sequence(), decoder.checksum());
        }
    }
}
