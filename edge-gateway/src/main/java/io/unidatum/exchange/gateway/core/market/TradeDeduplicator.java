package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayDeque;
import java.util.stream.Stream;

/** Merges trades from the feed and the {@link TradeShortcut}, so that subscribers receive each once and in order. */
final class TradeDeduplicator {
    /** Trades published through the shortcut that the feed has yet to deliver. */
    private final ArrayDeque<FeedMessage.Trade> ahead = new ArrayDeque<>();

    private long last;

    /** Accepts an early trade only if it directly follows the last published one. */
    boolean isNext(final TradeShortcut.Early early) {
        if (early.previous() != last || ahead.size() == MarketHub.MAX_TRADES) {
            return false;
        }
        last = early.trade().sequence();
        ahead.addLast(early.trade());
        return true;
    }

    /** Records a trade from the feed, and returns whether it still needs publishing. */
    boolean isNew(final FeedMessage.Trade trade) {
        while (!ahead.isEmpty() && ahead.getFirst().sequence() <= trade.sequence()) {
            ahead.removeFirst();
        }
        final boolean isNew = !isPublished(trade.sequence());
        last = Math.max(last, trade.sequence());
        return isNew;
    }

    boolean isPublished(final long sequence) {
        return sequence <= last;
    }

    /** Returns the early trades after a sequence, oldest first. */
    Stream<FeedMessage.Trade> aheadOf(final long sequence) {
        return ahead.stream().filter(trade -> trade.sequence() > sequence);
    }
}
