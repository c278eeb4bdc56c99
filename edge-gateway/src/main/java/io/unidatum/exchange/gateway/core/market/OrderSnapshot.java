package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.OrderAction;
import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.protocol.EntryChecksum;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.List;

/** An immutable, compact copy of all orders of a book, which is sent in pages. */
public final class OrderSnapshot {
    static final int PAGE_ORDERS = 1_000;

    /** Each order takes this many elements of a page: its id, its price and its quantity. */
    private static final int FIELDS = 3;

    private final long sequence;
    private final long timeNs;
    private final InstrumentStatus status;
    private final int bidCount;
    private final long[][] pages;
    private final long[] checksums;

    /** Copies a book on the read model's thread, and leaves the checksum of its orders in {@code checksum}. */
    OrderSnapshot(final Book book, final EntryChecksum checksum) {
        sequence = book.sequence();
        timeNs = book.time();
        status = book.status();
        bidCount = book.orders(Side.BUY).size();
        pages = new long[Math.max(1, (book.orderCount() + PAGE_ORDERS - 1) / PAGE_ORDERS)][];
        checksums = new long[pages.length];
        checksum.reset();
        RestingOrder order = book.orders(Side.BUY).first();
        int index = 0;
        for (int page = 0; page < pages.length; page++) {
            final long[] values = new long[FIELDS * Math.min(PAGE_ORDERS, book.orderCount() - index)];
            for (int at = 0; at < values.length; at += FIELDS) {
                if (index == bidCount) {
                    order = book.orders(Side.SELL).first();
                }
                values[at] = order.publicId();
                values[at + 1] = order.price();
                values[at + 2] = order.displayed();
                checksum.change(side(index++), order.price(), order.publicId(), 0, order.displayed());
                order = order.behind();
            }
            pages[page] = values;
            checksums[page] = checksum.value();
        }
    }

    long sequence() {
        return sequence;
    }

    /** The number of pages, which is at least 1. */
    int pageCount() {
        return pages.length;
    }

    /** Whether it is to be encoded off the event loop. A snapshot that is not has a single page. */
    boolean isLarge() {
        return pages[0].length > FIELDS * SnapshotBuilder.MAX_SMALL;
    }

    /** Returns a page, of which nothing is built until it is encoded. */
    MarketMessage message(final LiveMarket market, final int page) {
        return new MarketMessage(
                () -> MarketJson.orderEvents(market, page(page)), () -> MarketSbe.orderEvents(market, page(page)));
    }

    private OrderUpdate page(final int page) {
        final long[] values = pages[page];
        final List<OrderEvent> events = new ArrayList<>(values.length / FIELDS);
        for (int at = 0; at < values.length; at += FIELDS) {
            final Side side = side(page * PAGE_ORDERS + events.size());
            events.add(new OrderEvent(
                    OrderAction.ADD, sequence, timeNs, side, values[at], values[at + 1], values[at + 2], null));
        }
        return new OrderUpdate(
                page == 0 ? BookChange.SNAPSHOT : sequence,
                page + 1 < pages.length,
                sequence,
                timeNs,
                status,
                checksums[page],
                events);
    }

    private Side side(final int index) {
        return index < bidCount ? Side.BUY : Side.SELL;
    }
}
