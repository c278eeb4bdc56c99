package io.unidatum.exchange.client.market;

import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.EventReader;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Builds all public books from a state image and the journal's events after it. The books at an instrument sequence do
 * not depend on the image from which they were started, or on when they are flushed. The one exception is that images
 * before encoding version 11 lack the public ids of their orders. Not thread safe.
 *
 * @param <B> the type of the books.
 */
public final class BookBuilder<B extends Book> implements SnapshotMessageHandler {
    /** The number of changed orders at which books should be flushed even within a command, to bound the updates. */
    private static final int MAX_CHANGES = 1_000;

    /** Snapshots before this version contain only fully displayed resting orders. */
    private static final int WITH_PLACES = 2;

    private final SnapshotHeaderDecoder header = new SnapshotHeaderDecoder();
    private final InstrumentStateDecoder instrument = new InstrumentStateDecoder();
    private final OrderStateDecoder order = new OrderStateDecoder();
    private final EventReader reader = new EventReader();
    private final BookEvents events = new BookEvents(this);
    private final Long2ObjectHashMap<B> byId = new Long2ObjectHashMap<>();
    private final List<B> inOrder = new ArrayList<>();
    private final List<B> touched = new ArrayList<>();
    private final BiFunction<Long, String, B> factory;
    private final OrderStore orders;
    private BookListener<B> listener = new BookListener<>() {};
    private int snapshotVersion;
    private int encodingVersion;
    private int changes;
    private long time;
    private long revision;

    /** Creates a builder without books. The factory makes an empty book from an instrument's id and symbol. */
    public BookBuilder(final BiFunction<Long, String, B> factory, final OrderStore orders) {
        this.factory = factory;
        this.orders = orders;
    }

    /** Replaces the listener. */
    public void listener(final BookListener<B> newListener) {
        listener = newListener;
    }

    /** Every book, by instrument id. The caller must not change the list. */
    public List<B> all() {
        return inOrder;
    }

    /** A number that increases whenever a book is added or has an event. */
    public long revision() {
        return revision;
    }

    /** The encoding version that the books have reached; 0 until an image or an event has named one. */
    public int encodingVersion() {
        return encodingVersion;
    }

    /** Returns a book. Throws if neither the state image nor the journal has created it. */
    public B book(final long instrumentId) {
        final B book = byId.get(instrumentId);
        if (book == null) {
            throw new IllegalStateException("the journal names an instrument that it never created: " + instrumentId);
        }
        return book;
    }

    /** Adds an empty book. */
    public B add(final long instrumentId, final String symbol) {
        final B book = factory.apply(instrumentId, symbol);
        byId.put(instrumentId, book);
        inOrder.add(book);
        inOrder.sort(Comparator.comparingLong(Book::instrumentId));
        revision++;
        listener.onCreated(book);
        return book;
    }

    /** Discards all books. The owner must also empty the order store. */
    public void clear() {
        byId.clear();
        inOrder.clear();
        touched.clear();
        encodingVersion = 0;
        changes = 0;
        listener.onCleared();
    }

    @Override
    public void onSnapshotMessage(
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        switch (templateId) {
            case SnapshotHeaderDecoder.TEMPLATE_ID -> {
                header.wrap(buffer, offset, blockLength, version);
                snapshotVersion = header.snapshotVersion();
                encodingVersion = header.encodingVersion();
                time = header.time();
            }
            case InstrumentStateDecoder.TEMPLATE_ID -> {
                instrument.wrap(buffer, offset, blockLength, version);
                final B book = add(instrument.instrumentId(), instrument.symbol());
                book.status(instrument.status(), snapshotVersion >= WITH_PLACES ? instrument.statusUntil() : 0);
                if (instrument.listing() != ListingState.NULL_VAL) {
                    book.listing(instrument.listing());
                }
                book.restore(instrument.instrumentSequence(), time);
                book.lastPrice(instrument.lastPrice());
            }
            case OrderStateDecoder.TEMPLATE_ID -> {
                order.wrap(buffer, offset, blockLength, version);
                if (snapshotVersion < WITH_PLACES || order.place() == OrderPlace.BOOK) {
                    restoreOrder();
                }
            }
            default -> {
                // Accounts, balances and requests are not public data.
            }
        }
    }

    /** Applies an event of the journal. Throws {@link IllegalStateException} if it does not fit its book. */
    public void onEvent(
            final long eventTime,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        time = eventTime;
        reader.read(templateId, buffer, offset, blockLength, version, events);
    }

    /** Whether so many orders have changed since the last flush that the next one should not await a command's end. */
    public boolean hasManyChanges() {
        return changes >= MAX_CHANGES;
    }

    /** Offers the unflushed changes to the listener. Returns true if it consumed them all. */
    public boolean flush() {
        changes = 0;
        int kept = 0;
        for (int i = 0; i < touched.size(); i++) {
            final B book = touched.get(i);
            if (listener.onBookChange(book)) {
                book.flush();
            } else {
                touched.set(kept++, book);
            }
        }
        while (touched.size() > kept) {
            touched.remove(touched.size() - 1);
        }
        return kept == 0;
    }

    /** Starts an event, and returns the book that it belongs to. */
    B begin(final long instrumentId, final long instrumentSequence) {
        final B book = book(instrumentId);
        if (!book.isTouched()) {
            touched.add(book);
        }
        book.onBookEvent(instrumentSequence, time);
        revision++;
        return book;
    }

    void onTrade(final TradeDecoder trade) {
        final B book = begin(trade.instrumentId(), trade.instrumentSequence());
        book.lastPrice(trade.price());
        listener.onTrade(book, trade);
        final Side takerSide = trade.takerSide();
        final Side makerSide = takerSide == Side.BUY ? Side.SELL : Side.BUY;
        if (trade.kind() == TradeKind.AUCTION) {
            fillInAuction(book, makerSide, trade.makerOrderId(), trade.quantity());
            fillInAuction(book, takerSide, trade.takerOrderId(), trade.quantity());
        } else {
            take(book, makerSide, trade.makerOrderId(), trade.quantity(), true);
        }
    }

    /**
     * From encoding version 11 on the state machine keeps the public ids, starting with ones that all can compute. The
     * listener is not told, because nothing is published at so low a version.
     */
    void onEncodingVersion(final int newVersion) {
        if (encodingVersion < EncodingVersions.GROUPS && newVersion >= EncodingVersions.GROUPS) {
            inOrder.forEach(Book::renumber);
        }
        encodingVersion = newVersion;
    }

    /** Applies an event that puts an order at the back of its price level. */
    void join(
            final long instrumentId,
            final long instrumentSequence,
            final Side side,
            final long orderId,
            final long price,
            final long displayed) {
        final B book = begin(instrumentId, instrumentSequence);
        final RestingOrder resting = acquire(orderId, price, displayed);
        book.changeLevel(side, price, displayed, 1);
        book.orders(side).add(resting, instrumentSequence, price, displayed);
        changes++;
        listener.onOrder(book, OrderAction.ADD, side, resting, 0);
    }

    /** Applies an event that reduces an order's displayed quantity without a trade, and returns the order. */
    RestingOrder reduce(
            final long instrumentId,
            final long instrumentSequence,
            final Side side,
            final long orderId,
            final long quantity) {
        return take(begin(instrumentId, instrumentSequence), side, orderId, quantity, false);
    }

    /** Any excess of the quantity over the displayed one came from the order's hidden part. */
    private void fillInAuction(final B book, final Side side, final long orderId, final long quantity) {
        final RestingOrder resting = orders.find(orderId);
        take(book, side, orderId, resting == null ? quantity : Math.min(quantity, resting.displayed), true);
    }

    private RestingOrder take(
            final B book, final Side side, final long orderId, final long quantity, final boolean isTrade) {
        final RestingOrder resting = orders.find(orderId);
        final long before = resting == null ? 0 : resting.displayed;
        if (before == 0 || quantity < 0 || quantity > before) {
            throw new IllegalStateException("the journal's events do not fit the book of " + book.symbol() + ": order "
                    + orderId + " displays " + before + " and loses " + quantity);
        }
        final boolean leaves = quantity == before;
        book.changeLevel(side, resting.price, -quantity, leaves ? -1 : 0);
        book.orders(side).take(resting, quantity);
        changes++;
        if (isTrade) {
            listener.onOrder(book, OrderAction.TRADE, side, resting, before);
        } else if (quantity > 0) {
            listener.onOrder(book, leaves ? OrderAction.REMOVE : OrderAction.CHANGE, side, resting, before);
        }
        if (leaves) {
            orders.release(orderId);
        }
        return resting;
    }

    /**
     * Adds an order from a state image. If the image lacks public ids, the orders are counted instead. That preserves
     * priority because images list orders in queue order, and cannot collide with later ids because the orders cannot
     * outnumber the past events.
     */
    private void restoreOrder() {
        final B book = book(order.instrumentId());
        final long displayed = snapshotVersion >= WITH_PLACES ? order.visible() : order.leaves();
        final boolean hasId = encodingVersion >= EncodingVersions.GROUPS && order.publicId() > 0;
        final long publicId = hasId ? order.publicId() : book.orderCount() + 1;
        final RestingOrder resting = acquire(order.orderId(), order.price(), displayed);
        book.side(order.side()).change(order.price(), displayed, 1);
        book.orders(order.side()).add(resting, publicId, order.price(), displayed);
    }

    private RestingOrder acquire(final long orderId, final long price, final long displayed) {
        final RestingOrder resting = orders.acquire(orderId);
        if (price <= 0 || displayed <= 0 || resting == null || resting.displayed != 0) {
            throw new IllegalStateException("the journal's events do not fit the book: order " + orderId
                    + " is unknown, is added twice, or has no quantity");
        }
        return resting;
    }
}
