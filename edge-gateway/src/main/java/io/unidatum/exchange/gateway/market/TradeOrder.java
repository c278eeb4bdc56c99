package io.unidatum.exchange.gateway.market;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Lets one market's trades through in order, each once, and notices when some are missing. Trades carry no number of
 * their own, but a publisher tells every trade before the book message that covers it. So from the first message of an
 * image on it is known which instrument sequences that image has told all trades of. Not thread safe.
 *
 * <p>Trades behind a gap wait: after an interruption publishers send the latest trades again. What has not come by then
 * is reported as missing.
 */
final class TradeOrder {
    /** Publishers send again after 0.1 s and after 1 s. */
    static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final int MAX_WAITING = 2 * MarketHub.MAX_TRADES;
    private static final long NOTHING = -1;

    private final Int2ObjectHashMap<Told> toldByImage = new Int2ObjectHashMap<>();
    private final TreeMap<Long, FeedMessage.Trade> waiting = new TreeMap<>();
    private long completeTo = NOTHING;
    private long lastTrade;
    private long deadlineNs;

    /** An image has sent every trade whose sequence is greater than {@code above} and at most {@code upTo}. */
    private static final class Told {
        private long above = NOTHING;
        private long upTo = NOTHING;
        private long bookTo = NOTHING;
    }

    /** An image begins: what it told before, it may have told to nobody. */
    void restart(final int image) {
        toldByImage.remove(image);
    }

    /** Notes a book message by the first sequence that it covers; for a snapshot, the one behind it. */
    void onBook(final int image, final long first, final long last, final List<FeedMessage> out) {
        final Told told = told(image);
        if (told.above == NOTHING || told.bookTo != NOTHING && first > told.bookTo + 1) {
            told.above = last;
        }
        told.bookTo = Math.max(told.bookTo, last);
        told.upTo = last;
        if (completeTo == NOTHING || told.above <= completeTo) {
            completeTo = Math.max(completeTo, last);
            releaseWaiting(out);
        }
    }

    /** Lets a trade through, now or later, if it is new. */
    void onTrade(final int image, final FeedMessage.Trade trade, final long nowNs, final List<FeedMessage> out) {
        final long sequence = trade.sequence();
        final Told told = told(image);
        if (told.above == NOTHING || sequence <= told.above) {
            told.above = sequence - 1;
        }
        // This moves back when the publisher repeats its latest trades: those after this one are still to come.
        told.upTo = sequence;
        if (sequence <= lastTrade) {
            return;
        }
        if (waiting.isEmpty()) {
            if (completeTo == NOTHING || told.above <= completeTo) {
                letThrough(trade, out);
                return;
            }
            deadlineNs = nowNs + TIMEOUT_NS;
        }
        waiting.put(sequence, trade);
        releaseWaiting(out);
        if (waiting.size() > MAX_WAITING) {
            giveUp(out);
        } else {
            doWork(nowNs, out);
        }
    }

    /** Lets those through that have waited for too long. */
    void doWork(final long nowNs, final List<FeedMessage> out) {
        if (!waiting.isEmpty() && nowNs - deadlineNs >= 0) {
            giveUp(out);
        }
    }

    /** One publisher may close the gap before another's trades and then stop, so that nobody sends them again. */
    private void releaseWaiting(final List<FeedMessage> out) {
        while (!waiting.isEmpty()) {
            if (waiting.firstKey() <= completeTo) {
                letThrough(waiting.pollFirstEntry().getValue(), out);
            } else if (!extendCompleteRange()) {
                return;
            }
        }
    }

    private boolean extendCompleteRange() {
        for (final Told told : toldByImage.values()) {
            if (told.above <= completeTo && completeTo < told.upTo) {
                completeTo = told.upTo;
                return true;
            }
        }
        return false;
    }

    private void giveUp(final List<FeedMessage> out) {
        final FeedMessage.Trade first = waiting.firstEntry().getValue();
        out.add(new FeedMessage.MissingTrades(first.instrumentId(), completeTo, first.sequence()));
        waiting.values().forEach(trade -> letThrough(trade, out));
        waiting.clear();
    }

    private void letThrough(final FeedMessage.Trade trade, final List<FeedMessage> out) {
        lastTrade = trade.sequence();
        completeTo = Math.max(completeTo, lastTrade);
        out.add(trade);
    }

    private Told told(final int image) {
        Told told = toldByImage.get(image);
        if (told == null) {
            told = new Told();
            toldByImage.put(image, told);
        }
        return told;
    }
}
