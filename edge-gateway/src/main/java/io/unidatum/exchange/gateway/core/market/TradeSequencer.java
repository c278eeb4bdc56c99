package io.unidatum.exchange.gateway.core.market;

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
final class TradeSequencer {
    /**
     * The time to wait for a gap to close. It covers both retransmissions, which publishers send after 0.1 s and 1 s.
     */
    static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final int MAX_WAITING = 2 * MarketHub.MAX_TRADES;
    private static final long NOTHING = -1;

    private final Int2ObjectHashMap<Range> rangeByImage = new Int2ObjectHashMap<>();
    private final TreeMap<Long, FeedMessage.Trade> waiting = new TreeMap<>();
    private long completeTo = NOTHING;
    private long lastTrade;
    private long deadlineNs;

    /** An image has sent every trade whose sequence is greater than {@code above} and at most {@code upTo}. */
    private static final class Range {
        private long above = NOTHING;
        private long upTo = NOTHING;
        private long bookTo = NOTHING;
    }

    /** Resets the range of a restarted image, since messages may have been lost in between. */
    void restart(final int image) {
        rangeByImage.remove(image);
    }

    /** Records the sequence range of a book message. For a snapshot, {@code first} is {@code last + 1}. */
    void onBook(final int image, final long first, final long last, final List<FeedMessage> out) {
        final Range range = range(image);
        if (range.above == NOTHING || range.bookTo != NOTHING && first > range.bookTo + 1) {
            range.above = last;
        }
        range.bookTo = Math.max(range.bookTo, last);
        range.upTo = last;
        if (completeTo == NOTHING || range.above <= completeTo) {
            completeTo = Math.max(completeTo, last);
            releaseWaiting(out);
        }
    }

    /** Emits a new trade, or holds it back if it follows a gap. */
    void onTrade(final int image, final FeedMessage.Trade trade, final long nowNs, final List<FeedMessage> out) {
        final long sequence = trade.sequence();
        final Range range = range(image);
        if (range.above == NOTHING || sequence <= range.above) {
            range.above = sequence - 1;
        }
        // The upper bound decreases when the publisher resends recent trades, because the later ones have yet to be
        // resent.
        range.upTo = sequence;
        if (sequence <= lastTrade) {
            return;
        }
        if (waiting.isEmpty()) {
            if (completeTo == NOTHING || range.above <= completeTo) {
                emit(trade, out);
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
                emit(waiting.pollFirstEntry().getValue(), out);
            } else if (!extendCompleteRange()) {
                return;
            }
        }
    }

    private boolean extendCompleteRange() {
        for (final Range range : rangeByImage.values()) {
            if (range.above <= completeTo && completeTo < range.upTo) {
                completeTo = range.upTo;
                return true;
            }
        }
        return false;
    }

    private void giveUp(final List<FeedMessage> out) {
        final FeedMessage.Trade first = waiting.firstEntry().getValue();
        out.add(new FeedMessage.MissingTrades(first.instrumentId(), completeTo, first.sequence()));
        waiting.values().forEach(trade -> emit(trade, out));
        waiting.clear();
    }

    private void emit(final FeedMessage.Trade trade, final List<FeedMessage> out) {
        lastTrade = trade.sequence();
        completeTo = Math.max(completeTo, lastTrade);
        out.add(trade);
    }

    private Range range(final int image) {
        Range range = rangeByImage.get(image);
        if (range == null) {
            range = new Range();
            rangeByImage.put(image, range);
        }
        return range;
    }
}
