package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.OrderAction;
import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.client.market.TouchedLevels;
import io.unidatum.exchange.client.market.WindowChanges;
import io.unidatum.exchange.protocol.EntryChecksum;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Turns the changes of one of the read model's books into messages. Confined to the read model's thread. */
final class BookTap {
    private static final Side[] SIDES = {Side.BUY, Side.SELL};

    private final ArrayDeque<FeedMessage.Trade> replayedTrades = new ArrayDeque<>();
    private final EntryChecksum checksum = new EntryChecksum();
    private final Book book;
    private final int instrumentId;
    private final Consumer<FeedMessage> out;
    private final LevelTap bids;
    private final LevelTap asks;
    private boolean isLive;
    private FeedMessage.Trade lastTrade;

    /** The status in the last netted level 3 message; null while that channel is off. */
    private InstrumentStatus nettedStatus;

    /** The order events since the last flush; null while the complete level 3 channel is off. */
    private List<OrderEvent> events;

    BookTap(final Book book, final Consumer<FeedMessage> out) {
        this.book = book;
        this.instrumentId = (int) book.instrumentId();
        this.out = out;
        this.bids = new LevelTap(book, Side.BUY);
        this.asks = new LevelTap(book, Side.SELL);
    }

    int orderCount() {
        return book.orderCount();
    }

    /** Begins to send. The book must have no unflushed events. */
    void goLive() {
        isLive = true;
        out.accept(new FeedMessage.Restart(instrumentId, book.lastPrice(), List.copyOf(replayedTrades)));
        replayedTrades.clear();
        sendLevels();
    }

    /** Sends a snapshot of a level 3 channel, and from now on its updates. The book must have no unflushed events. */
    void start(final Channel channel) {
        if (channel == Channel.LEVEL3_COMPLETE) {
            out.accept(new FeedMessage.AllOrders(instrumentId, events == null, new OrderSnapshot(book, checksum)));
            events = new ArrayList<>();
            return;
        }
        final List<BookEntry> entries = new ArrayList<>();
        for (final Side side : SIDES) {
            RestingOrder order = book.orders(side).first();
            for (int i = 0; i < book.orders(side).windowSize(); i++) {
                entries.add(new BookEntry(side, order.price(), order.publicId(), order.displayed()));
                order = order.behind();
            }
        }
        book.recordWindowChanges(true);
        sendNetted(true, entries);
    }

    /** Ends the updates of a level 3 channel. */
    void stop(final Channel channel) {
        if (channel == Channel.LEVEL3_COMPLETE) {
            events = null;
        } else {
            nettedStatus = null;
            book.recordWindowChanges(false);
        }
    }

    void onTrade(final TradeDecoder trade) {
        lastTrade = new FeedMessage.Trade(
                instrumentId,
                book.sequence(),
                trade.tradeId(),
                trade.price(),
                trade.quantity(),
                trade.takerSide(),
                book.time());
        if (isLive) {
            out.accept(lastTrade);
            return;
        }
        if (replayedTrades.size() == MarketHub.MAX_TRADES) {
            replayedTrades.removeFirst();
        }
        replayedTrades.addLast(lastTrade);
    }

    void onOrder(final OrderAction action, final Side side, final RestingOrder order, final long before) {
        if (events != null) {
            checksum.change(side, order.price(), order.publicId(), before, order.displayed());
            events.add(new OrderEvent(
                    action,
                    book.sequence(),
                    book.time(),
                    side,
                    order.publicId(),
                    order.price(),
                    order.displayed(),
                    action == OrderAction.TRADE ? lastTrade : null));
        }
    }

    /** Sends the changes since the last flush. */
    void flush() {
        if (!isLive) {
            return;
        }
        if (book.touchedLevels() > TouchedLevels.MAX_SIZE) {
            sendLevels();
        } else {
            out.accept(new FeedMessage.Update(
                    instrumentId, book.sequence(), book.time(), book.status(), bids.changes(), asks.changes()));
        }
        if (nettedStatus != null) {
            sendNettedChanges();
        }
        if (events != null) {
            out.accept(new FeedMessage.OrderEvents(
                    instrumentId, book.sequence(), book.time(), book.status(), checksum.value(), events));
            events = new ArrayList<>();
        }
    }

    private void sendLevels() {
        out.accept(new FeedMessage.Book(
                instrumentId, book.sequence(), book.time(), book.status(), bids.snapshot(), asks.snapshot()));
    }

    private void sendNettedChanges() {
        final List<BookEntry> entries = new ArrayList<>();
        for (final Side side : SIDES) {
            final WindowChanges changes = book.orders(side).changes();
            changes.forEach((id, price, quantity) -> entries.add(new BookEntry(side, price, id, quantity)));
            changes.clear();
        }
        // An event with no visible effect, such as reducing an iceberg's hidden quantity, is not published.
        if (!entries.isEmpty() || nettedStatus != book.status()) {
            sendNetted(false, entries);
        }
    }

    private void sendNetted(final boolean isSnapshot, final List<BookEntry> entries) {
        nettedStatus = book.status();
        out.accept(
                new FeedMessage.Orders(instrumentId, isSnapshot, book.sequence(), book.time(), book.status(), entries));
    }
}
