package io.unidatum.exchange.book;

import static io.unidatum.exchange.book.BookSide.BUY;
import static io.unidatum.exchange.book.BookSide.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** Holds the book under test and records its events. */
abstract class OrderBookFixture {
    final RecordedEvents events = new RecordedEvents();
    final OrderBook book = newBook(events);
    final OrderTerms terms = new OrderTerms();

    abstract OrderBook newBook(OrderBookListener listener);

    final void own(final long id, final BookSide side, final long price, final long quantity) {
        book.submitLimit(id, side, price, quantity, TimeInForce.GTC, 7);
    }

    final void buy(final long id, final long price, final long quantity) {
        book.submitLimit(id, BUY, price, quantity, TimeInForce.GTC, 0);
    }

    final void sell(final long id, final long price, final long quantity) {
        book.submitLimit(id, SELL, price, quantity, TimeInForce.GTC, 0);
    }

    final void assertEvents(final String... expected) {
        assertThat(events.take()).containsExactly(expected);
    }

    final void assertBook(final List<String> bids, final List<String> asks) {
        assertThat(orders(book, BUY)).isEqualTo(bids);
        assertThat(orders(book, SELL)).isEqualTo(asks);
    }

    static List<String> orders(final OrderBook book, final BookSide side) {
        final List<String> lines = new ArrayList<>();
        book.forEachOrder(
                side,
                (id, price, leaves, visible, owner) ->
                        lines.add(id + " " + leaves + " @ " + price + (visible == leaves ? "" : " shows " + visible)));
        return lines;
    }
}
