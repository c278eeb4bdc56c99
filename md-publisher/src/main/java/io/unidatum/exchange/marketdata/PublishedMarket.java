package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.market.Book;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** An instrument's book, together with its recent trades and 24-hour statistics. Not thread safe. */
final class PublishedMarket extends Book {
    static final int MAX_RECENT_TRADES = 1_000;

    private final Deque<LastTrade> trades = new ArrayDeque<>(MAX_RECENT_TRADES);
    private final TradeWindow window = new TradeWindow();
    private long lastQuantity;
    private long changedMinute = Long.MAX_VALUE;

    PublishedMarket(final long instrumentId, final String symbol) {
        super(instrumentId, symbol);
        recordWindowChanges(true);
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

    long lastQuantity() {
        return lastQuantity;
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
        lastPrice(trade.price());
        lastQuantity = trade.quantity();
    }
}
