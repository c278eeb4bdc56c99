package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import org.agrona.collections.LongArrayQueue;

/** A market's latest trades, without gaps. Confined to the hub's event loop. */
final class TradeTape {
    private final ArrayDeque<FeedMessage.Trade> trades = new ArrayDeque<>();

    /** For each trade that has arrived live, a global sequence that is not before its own. */
    private final LongArrayQueue journalSequences = new LongArrayQueue();

    private long completeFrom = RecentTrades.UNKNOWN;
    private boolean isPastKnown;

    /** The id of the newest trade that did not arrive live; 0 if there is none. */
    private long lastPastId;

    void on(final FeedMessage.Restart restart, final long journalSequence) {
        trades.clear();
        journalSequences.clear();
        completeFrom = journalSequence;
        trades.addAll(restart.latestTrades());
        lastPastId = trades.isEmpty() ? lastPastId : trades.getLast().tradeId();
        isPastKnown = restart.lastPrice() == 0;
    }

    void add(final FeedMessage.Trade trade, final long journalSequence) {
        trades.addLast(trade);
        journalSequences.addLong(journalSequence);
        if (trades.size() > MarketHub.MAX_TRADES) {
            trades.removeFirst();
        }
        if (journalSequences.size() > MarketHub.MAX_TRADES) {
            completeFrom = journalSequences.pollLong();
        }
    }

    /** Prepends older trades, given newest first. They must be all that exist, or as many as are retained. */
    void addPast(final List<FeedMessage.Trade> past) {
        for (final FeedMessage.Trade trade : past) {
            if (trades.size() < MarketHub.MAX_TRADES
                    && (trades.isEmpty() || trade.sequence() < trades.getFirst().sequence())) {
                trades.addFirst(trade);
                lastPastId = Math.max(lastPastId, trade.tradeId());
            }
        }
        isPastKnown = true;
    }

    /** Returns the instrument sequence up to which trades are missing from the last {@code count}, or 0 if none are. */
    long lastUnknown(final int count, final long bookSequence) {
        if (isPastKnown || trades.size() >= count) {
            return 0;
        }
        return trades.isEmpty() ? bookSequence : trades.getFirst().sequence() - 1;
    }

    RecentTrades recent() {
        return new RecentTrades(List.copyOf(trades), completeFrom);
    }

    /** The latest trades, oldest first. */
    List<FeedMessage.Trade> latest(final int count) {
        return trades.stream().skip(Math.max(0, trades.size() - count)).toList();
    }

    /** Returns the trades after a trade id, oldest first. Id 0 selects those that have arrived live. */
    List<FeedMessage.Trade> after(final long tradeId) {
        final long last = tradeId == 0 ? lastPastId : tradeId;
        final ArrayDeque<FeedMessage.Trade> found = new ArrayDeque<>();
        for (final Iterator<FeedMessage.Trade> latest = trades.descendingIterator(); latest.hasNext(); ) {
            final FeedMessage.Trade trade = latest.next();
            if (trade.tradeId() <= last) {
                break;
            }
            found.addFirst(trade);
        }
        return List.copyOf(found);
    }
}
