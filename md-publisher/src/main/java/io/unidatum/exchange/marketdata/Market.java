package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** The public data of one instrument: its book, recent trades and 24-hour statistics. Not thread safe. */
final class Market {
    static final int MAX_RECENT_TRADES = 1_000;

    private final long instrumentId;
    private final String symbol;
    private final BookSide bids = new BookSide(Side.BUY);
    private final BookSide asks = new BookSide(Side.SELL);
    private final OrderQueue bidOrders = new OrderQueue(bids);
    private final OrderQueue askOrders = new OrderQueue(asks);
    private final TouchedLevels touchedBids = new TouchedLevels();
    private final TouchedLevels touchedAsks = new TouchedLevels();
    private final Deque<LastTrade> trades = new ArrayDeque<>(MAX_RECENT_TRADES);
    private final TradeWindow window = new TradeWindow();
    private InstrumentStatus status = InstrumentStatus.OPEN;
    private long statusUntil;
    private long sequence;
    private long flushedSequence;
    private long time;
    private long lastPrice;
    private long lastQuantity;
    private long restoredOrders;
    private long changedMinute = Long.MAX_VALUE;

    Market(final long instrumentId, final String symbol) {
        this.instrumentId = instrumentId;
        this.symbol = symbol;
    }

    long instrumentId() {
        return instrumentId;
    }

    String symbol() {
        return symbol;
    }

    InstrumentStatus status() {
        return status;
    }

    /** The cluster time of the next scheduled status change in ns; 0 if none is scheduled. */
    long statusUntil() {
        return statusUntil;
    }

    void status(final InstrumentStatus value, final long until) {
        status = value;
        statusUntil = until;
    }

    BookSide bids() {
        return bids;
    }

    BookSide asks() {
        return asks;
    }

    BookSide side(final Side side) {
        return side == Side.BUY ? bids : asks;
    }

    OrderQueue bidOrders() {
        return bidOrders;
    }

    OrderQueue askOrders() {
        return askOrders;
    }

    OrderQueue orders(final Side side) {
        return side == Side.BUY ? bidOrders : askOrders;
    }

    /**
     * Assigns a public id to an order loaded from a state image. The id is normally the sequence of the event that
     * added the order, which images do not store. A counter preserves priority because images list orders in queue
     * order, and cannot collide with later ids because the orders cannot outnumber the past events.
     */
    long nextRestoredId() {
        return ++restoredOrders;
    }

    /** Bid prices whose level changed since the last flush. */
    TouchedLevels touchedBids() {
        return touchedBids;
    }

    /** Ask prices whose level changed since the last flush. */
    TouchedLevels touchedAsks() {
        return touchedAsks;
    }

    /** Returns the retained trades after an instrument sequence, newest first. */
    List<LastTrade> tradesAfter(final long instrumentSequence, final int limit) {
        final List<LastTrade> found = new ArrayList<>();
        final Iterator<LastTrade> newestFirst = trades.descendingIterator();
        while (newestFirst.hasNext() && found.size() < limit) {
            final LastTrade trade = newestFirst.next();
            if (trade.instrumentSequence() <= instrumentSequence) {
                break;
            }
            found.add(trade);
        }
        return found;
    }

    /** The instrument sequence of the newest retained trade; 0 if there is none. */
    long lastTradeSequence() {
        return trades.isEmpty() ? 0 : trades.getLast().instrumentSequence();
    }

    TradeWindow window() {
        return window;
    }

    /** Sequence of the last book event. */
    long sequence() {
        return sequence;
    }

    /** Sequence of the last flushed book event. */
    long flushedSequence() {
        return flushedSequence;
    }

    /** Number of levels changed since the last flush. */
    int touchedLevels() {
        return touchedBids.size() + touchedAsks.size();
    }

    /** Returns the cluster time of the last book event, in ns. */
    long time() {
        return time;
    }

    long lastPrice() {
        return lastPrice;
    }

    long lastQuantity() {
        return lastQuantity;
    }

    /** Whether there are unflushed book events. */
    boolean isTouched() {
        return sequence != flushedSequence;
    }

    /** Advances the sequence and time for a book event. Throws if there is a sequence gap. */
    void onBookEvent(final long instrumentSequence, final long eventTime) {
        if (instrumentSequence != sequence + 1) {
            throw new IllegalStateException("the journal has a gap: instrument " + symbol + " is at " + sequence
                    + " and the next event is " + instrumentSequence);
        }
        sequence = instrumentSequence;
        time = eventTime;
    }

    void changeLevel(final Side side, final long price, final long quantityChange, final int orderChange) {
        side(side).change(price, quantityChange, orderChange);
        (side == Side.BUY ? touchedBids : touchedAsks).add(price);
    }

    /** Marks all changes so far as published. */
    void flush() {
        touchedBids.clear();
        touchedAsks.clear();
        flushedSequence = sequence;
    }

    /** Returns the oldest minute that has had a trade since the last call, or {@link Long#MAX_VALUE} if none has. */
    long takeChangedMinute() {
        final long minute = changedMinute;
        changedMinute = Long.MAX_VALUE;
        return minute;
    }

    /** Adds a trade to the recent trades and to the 24-hour window. */
    void addTrade(final LastTrade trade, final long notional) {
        window.onTrade(trade.time(), trade.price(), trade.quantity(), notional);
        changedMinute = Math.min(changedMinute, TradeWindow.minuteOf(trade.time()));
        keepTrade(trade);
    }

    /** Adds a trade to the recent trades without updating the window. */
    void keepTrade(final LastTrade trade) {
        if (trades.size() == MAX_RECENT_TRADES) {
            trades.pollFirst();
        }
        trades.addLast(trade);
        lastPrice = trade.price();
        lastQuantity = trade.quantity();
    }

    /** Restores the status, sequence and last price from a state image. */
    void restore(
            final InstrumentStatus imageStatus,
            final long imageStatusUntil,
            final long imageSequence,
            final long imageTime,
            final long price) {
        status = imageStatus;
        statusUntil = imageStatusUntil;
        sequence = imageSequence;
        flushedSequence = imageSequence;
        time = imageTime;
        lastPrice = price;
    }
}
