package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.BookBuilder;
import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.sbe.common.Side;
import java.util.function.Predicate;

/** The orders in an instrument's book, in the order in which they trade. Read it on the view's thread. */
public final class RestingOrders {
    private final BookBuilder<Book> books;
    private final long instrumentId;

    RestingOrders(final BookBuilder<Book> books, final int instrumentId) {
        this.books = books;
        this.instrumentId = Integer.toUnsignedLong(instrumentId);
    }

    /** Returns a side's best price, in units of 10<sup>-8</sup> quote per base; 0 if the side is empty. */
    public long bestPrice(final Side side) {
        final RestingOrder best = first(side);
        return best == null ? 0 : best.price();
    }

    /** Walks through a side, best price first and each level in queue order, until the visitor returns false. */
    public void visit(final Side side, final Predicate<OrderView> visitor) {
        RestingOrder order = first(side);
        while (order != null && visitor.test((OrderView) order)) {
            order = order.behind();
        }
    }

    private RestingOrder first(final Side side) {
        return books.book(instrumentId).orders(side).first();
    }
}
