package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.market.PriceLevels;
import io.unidatum.exchange.protocol.FeedLayout;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Decides when the feed sends each book's snapshot. Every market has one turn per round.
 *
 * <p>Most snapshots repeat data that receivers already have, as a safeguard against undetected loss. Their total size
 * per round is limited, so a large exchange spreads them over several rounds. A snapshot with data that receivers may
 * lack is always sent in the market's next turn. Not thread safe.
 */
final class BookSnapshotSchedule {
    /** The duration of a round. It is slightly shorter than the guaranteed snapshot interval, to allow for delays. */
    static final long ROUND_NS = FeedLayout.SNAPSHOT_INTERVAL_NS * 9 / 10;

    /** The number of price levels that repeated snapshots may use per round, which amounts to about 1 MB. */
    static final int REPEATED_LEVELS_PER_ROUND = 50_000;

    private static final int MAX_LEVELS = FeedLayout.MAX_SNAPSHOT_LEVELS;
    private static final int MAX_UNPACED_LENGTH = 4096;

    /** Limits a series of large snapshots to about 16 MB per second. */
    private static final long PACE_NS_PER_BYTE = 62;

    private final Long2ObjectHashMap<Coverage> sentById = new Long2ObjectHashMap<>();
    private long roundStartNs;
    private long round;
    private int turn;
    private int roundsPerRepeat = 1;

    /**
     * The sequence and price range that a snapshot covers. If it is truncated, it omits the levels beyond its worst bid
     * and ask.
     */
    private record Coverage(long sequence, boolean isTruncated, long worstBid, long worstAsk) {
        static Coverage of(final PublishedMarket market) {
            final PriceLevels bids = market.bids();
            final PriceLevels asks = market.asks();
            return new Coverage(
                    market.sequence(),
                    bids.size() > MAX_LEVELS || asks.size() > MAX_LEVELS,
                    bids.size() == 0 ? Long.MAX_VALUE : bids.price(levels(bids) - 1),
                    asks.size() == 0 ? 0 : asks.price(levels(asks) - 1));
        }
    }

    /**
     * Returns how long to pause after sending a snapshot of the given length in bytes. Flow control follows the fastest
     * receiver, so sending hundreds of deep books at full speed would overrun slower receivers.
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
    PublishedMarket poll(final long nowNs, final List<PublishedMarket> markets) {
        if (turn >= markets.size() && nowNs - roundStartNs >= ROUND_NS) {
            roundStartNs = nowNs;
            round++;
            turn = 0;
        }
        while (turn < markets.size() && nowNs - roundStartNs >= turn * ROUND_NS / markets.size()) {
            if (turn == 0) {
                roundsPerRepeat = roundsPerRepeat(markets);
            }
            final PublishedMarket market = markets.get(turn++);
            if ((round + turn) % roundsPerRepeat == 0 || isNeeded(market)) {
                return market;
            }
        }
        return null;
    }

    void onSent(final PublishedMarket market) {
        sentById.put(market.instrumentId(), Coverage.of(market));
    }

    private boolean isNeeded(final PublishedMarket market) {
        final Coverage sent = sentById.get(market.instrumentId());
        if (sent == null || sent.sequence == market.sequence()) {
            // Either the book is unchanged, or it has had no snapshot yet. The resync sends the first one, at a limited
            // rate.
            return false;
        }
        if (market.sequence() - sent.sequence >= MAX_LEVELS) {
            // An update may have been skipped, or receivers may have dropped levels that are near the top again.
            return true;
        }
        final Coverage now = Coverage.of(market);
        return sent.isTruncated && (!now.isTruncated || now.worstBid < sent.worstBid || now.worstAsk > sent.worstAsk);
    }

    private static int roundsPerRepeat(final List<PublishedMarket> markets) {
        int total = 0;
        for (final PublishedMarket market : markets) {
            total += levels(market.bids()) + levels(market.asks());
        }
        return 1 + (total - 1) / REPEATED_LEVELS_PER_ROUND;
    }

    private static int levels(final PriceLevels side) {
        return Math.min(side.size(), MAX_LEVELS);
    }
}
