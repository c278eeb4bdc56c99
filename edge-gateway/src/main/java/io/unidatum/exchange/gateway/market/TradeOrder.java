package io.unidatum.exchange.gateway.market;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Emits one market's trades once each and in order, and detects gaps. Not thread safe.
 *
 * <p>Trades are not numbered consecutively, but a publisher sends each trade before the book message that covers it.
 * For each Aeron image, this yields a range of instrument sequences within which all trades have been received.
 *
 * <p>Trades after a gap are held back, because publishers resend recent trades after an interruption. A gap that is
 * still open at the timeout is reported as missing trades.
 */
final class TradeOrder {
    /** Covers both retransmissions, which publishers send after 0.1 s and 1 s. */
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

    /** Resets the range of a restarted image, since messages may have been lost in between. */
    void restart(final int image) {
        toldByImage.remove(image);
    }

    /** Records the sequence range of a book message. For a snapshot, {@code first} is {@code last + 1}. */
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

    /** Emits a new trade, or holds it back if it follows a gap. */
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

    /** Releases the held trades once the gap has timed out. */
    void doWork(final long nowNs, final List<FeedMessage> out) {
        if (!waiting.isEmpty() && nowNs - deadlineNs >= 0) {
            giveUp(out);
        }
    }

    /**
     * Releases held trades whose gap has closed. They may not arrive again, because the publisher that closed the gap
     * may stop.
     */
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
