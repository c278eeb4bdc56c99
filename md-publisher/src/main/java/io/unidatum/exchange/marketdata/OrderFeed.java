package io.unidatum.exchange.marketdata;

import io.aeron.Publication;
import io.unidatum.exchange.client.market.WindowChanges;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Publishes order-by-order (level 3) books. They use a separate stream, so nothing is encoded without a subscriber and
 * slow subscribers cannot delay the main feed. Events with no visible effect, such as reducing an iceberg's hidden
 * quantity, are not published. Not thread safe.
 */
final class OrderFeed {
    /** Maximum number of changes held under back pressure. Above it they are dropped, and a snapshot fills the gap. */
    private static final int MAX_WAITING = 4 * FeedLayout.MAX_ORDERS;

    private final FeedEncoder encoder = new FeedEncoder();
    private final Long2ObjectHashMap<Sent> sentById = new Long2ObjectHashMap<>();
    private final Publication publication;
    private boolean hasReceivers;
    private boolean hasPendingChanges;
    private int nextSnapshot;
    private long snapshotDueNs;
    private long heartbeatDueNs;

    OrderFeed(final Publication publication) {
        this.publication = publication;
    }

    /** Clears the publication state before the journal is reread from another point. */
    void reset() {
        hasReceivers = false;
        sentById.clear();
    }

    /** Publishes a market's changes. Returns false if back pressure defers them. */
    boolean publish(final PublishedMarket market) {
        final Sent sent = sentById.computeIfAbsent(market.instrumentId(), id -> new Sent());
        final WindowChanges bids = market.orders(Side.BUY).changes();
        final WindowChanges asks = market.orders(Side.SELL).changes();
        final boolean mayWait = bids.touched() + asks.touched() <= MAX_WAITING;
        if (hasReceivers && mayWait && Feed.isBackPressured(publication)) {
            hasPendingChanges = true;
            return false;
        }
        if (sent.status != market.status() || bids.count() + asks.count() > 0) {
            if (hasReceivers && !offer(encoder.orderUpdate(market, sent.sequence)) && mayWait) {
                hasPendingChanges = true;
                return false;
            }
            sent.status = market.status();
            sent.sequence = market.sequence();
            sent.time = market.time();
        }
        bids.clear();
        asks.clear();
        return true;
    }

    /** Sends deferred changes and any due heartbeat or snapshot. Nothing is published before the first call. */
    void doWork(
            final long nowNs, final List<PublishedMarket> markets, final long journalSequence, final long journalTime) {
        if (!hasReceivers) {
            snapshotDueNs = nowNs;
            heartbeatDueNs = nowNs;
        }
        hasReceivers = publication.isConnected();
        if (hasPendingChanges) {
            hasPendingChanges = false;
            for (int i = 0; i < markets.size(); i++) {
                publish(markets.get(i));
            }
        }
        if (hasReceivers && nowNs - heartbeatDueNs >= 0) {
            heartbeatDueNs = nowNs + FeedLayout.HEARTBEAT_INTERVAL_NS;
            offer(encoder.heartbeat(journalSequence, journalTime));
        }
        if (hasReceivers && nowNs - snapshotDueNs >= 0 && !markets.isEmpty() && !Feed.isBackPressured(publication)) {
            long pauseNs = BookSnapshotSchedule.ROUND_NS / markets.size();
            nextSnapshot = (nextSnapshot + 1) % markets.size();
            final PublishedMarket market = markets.get(nextSnapshot);
            if (publish(market)) {
                final Sent sent = sentById.get(market.instrumentId());
                final int length = encoder.orderSnapshot(market, sent.sequence, sent.time);
                offer(length);
                pauseNs = Math.max(pauseNs, BookSnapshotSchedule.pauseNs(length));
            }
            snapshotDueNs = nowNs + pauseNs;
        }
    }

    private boolean offer(final int length) {
        return Feed.offer(publication, encoder.buffer(), length);
    }

    private static final class Sent {
        private InstrumentStatus status;
        private long sequence;
        private long time;
    }
}
