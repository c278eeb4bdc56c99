package io.unidatum.exchange.gateway.market;

import java.util.ArrayDeque;
import java.util.stream.Stream;

/** Lets a market's subscribers hear of each trade once and in order, from the feed or the {@link TradeShortcut}. */
final class ToldTrades {
    /** Told already, and still to come over the feed. */
    private final ArrayDeque<FeedMessage.Trade> ahead = new ArrayDeque<>();

    private long last;

    /** Whether to tell of a trade that came early: only if it follows the last one without a gap. */
    boolean isNext(final TradeShortcut.Early early) {
        if (early.previous() != last || ahead.size() == MarketHub.MAX_TRADES) {
            return false;
        }
        last = early.trade().sequence();
        ahead.addLast(early.trade());
        return true;
    }

    /** Whether to tell of a trade of the feed. */
    boolean isNew(final FeedMessage.Trade trade) {
        while (!ahead.isEmpty() && ahead.getFirst().sequence() <= trade.sequence()) {
            ahead.removeFirst();
        }
        final boolean isNew = !hasTold(trade.sequence());
        last = Math.max(last, trade.sequence());
        return isNew;
    }

    boolean hasTold(final long sequence) {
        return sequence <= last;
    }

    /** Those that were told early and come after a sequence, oldest first. */
    Stream<FeedMessage.Trade> aheadOf(final long sequence) {
        return ahead.stream().filter(trade -> trade.sequence() > sequence);
    }
}
