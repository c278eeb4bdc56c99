package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.protocol.FeedLayout;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Decides when the feed sends each book's snapshot. Every market has one turn per round.
 *
 * <p>A snapshot that only repeats what receivers know is a safeguard against undetected loss. These share a budget, so
 * a large exchange spreads them over several rounds. A snapshot that receivers need is sent in the market's next turn.
 * Not thread safe.
 */
final class SnapshotSchedule {
    /** Slightly shorter than the guaranteed interval, to allow for delays. */
    static final long ROUND_NS = FeedLayout.SNAPSHOT_INTERVAL_NS * 9 / 10;

    /** About 1 MB. */
    static final int REPEATED_LEVELS_PER_ROUND = 50_000;

    private static final int MAX_LEVELS = FeedLayout.MAX_SNAPSHOT_LEVELS;
    private static final int MAX_UNPACED_LENGTH = 4096;

    /** 16 MB a second. */
    private static final long PACE_NS_PER_BYTE = 62;

    private final Long2ObjectHashMap<Coverage> sentById = new Long2ObjectHashMap<>();
    private long roundStartNs;
    private long round;
    private int turn;
    private int roundsPerRepeat = 1;

    /** The extent of a snapshot. Receivers know nothing beyond the worst prices of a truncated one. */
    private record Coverage(long sequence, boolean isTruncated, long worstBid, long worstAsk) {
        static Coverage of(final Market market) {
            final BookSide bids = market.bids();
            final BookSide asks = market.asks();
            return new Coverage(
                    market.sequence(),
                    bids.size() > MAX_LEVELS || asks.size() > MAX_LEVELS,
                    bids.size() == 0 ? Long.MAX_VALUE : bids.price(levels(bids) - 1),
                    asks.size() == 0 ? 0 : asks.price(levels(asks) - 1));
        }
    }

    /**
     * Returns the pause after a snapshot in a series of them. Flow control follows the fastest receiver, so hundreds of
     * deep books at full speed would overrun the others.
     */
    static long pauseNs(final int length) {
        return length <= MAX_UNPACED_LENGTH ? 0 : length * PACE_NS_PER_BYTE;
    }

    void start(final long nowNs) {
        sentById.clear();
        roundStartNs = nowNs;
        turn = 0;
    }

    /** Returns a market whose snapshot is due, or null if there is none. */
    Market poll(final long nowNs, final List<Market> markets) {
        if (turn >= markets.size() && nowNs - roundStartNs >= ROUND_NS) {
            roundStartNs = nowNs;
            round++;
            turn = 0;
        }
        while (turn < markets.size() && nowNs - roundStartNs >= turn * ROUND_NS / markets.size()) {
            if (turn == 0) {
                roundsPerRepeat = roundsPerRepeat(markets);
            }
            final Market market = markets.get(turn++);
            if ((round + turn) % roundsPerRepeat == 0 || isNeeded(market)) {
                return market;
            }
        }
        return null;
    }

    void onSent(final Market market) {
        sentById.put(market.instrumentId(), Coverage.of(market));
    }

    private boolean isNeeded(final Market market) {
        final Coverage sent = sentById.get(market.instrumentId());
        if (sent == null || sent.sequence == market.sequence()) {
            // The first snapshot is left to the resync, which is paced.
            return false;
        }
        if (market.sequence() - sent.sequence >= MAX_LEVELS) {
            // An update may have been skipped, or receivers may have dropped levels that are near the top again.
            return true;
        }
        final Coverage now = Coverage.of(market);
        return sent.isTruncated && (!now.isTruncated || now.worstBid < sent.worstBid || now.worstAsk > sent.worstAsk);
    }

    private static int roundsPerRepeat(final List<Market> markets) {
        int total = 0;
        for (final Market market : markets) {
            total += levels(market.bids()) + levels(market.asks());
        }
        return 1 + (total - 1) / REPEATED_LEVELS_PER_ROUND;
    }

    private static int levels(final BookSide side) {
        return Math.min(side.size(), MAX_LEVELS);
    }
}
