package io.unidatum.exchange.marketdata;

import io.aeron.Publication;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The books order by order, on a stream of their own: nothing is encoded while nobody receives it, and its receivers
 * cannot hold up the other stream. An event that changes nothing displayed, such as the reduction of an iceberg's
 * hidden part, leaves no trace here. Not thread safe.
 */
final class OrderFeed {
    /** Changes that wait for room in the publication. Beyond that they are dropped, and a snapshot closes the gap. */
    private static final int MAX_WAITING = 4 * FeedLayout.MAX_ORDERS;

    private final FeedEncoder encoder = new FeedEncoder();
    private final Long2ObjectHashMap<Sent> sentById = new Long2ObjectHashMap<>();
    private final Publication publication;
    private boolean isReceived;
    private boolean changesWait;
    private int nextSnapshot;
    private long snapshotDueNs;
    private long heartbeatDueNs;

    OrderFeed(final Publication publication) {
        this.publication = publication;
    }

    /** Forgets what was sent: the journal is read anew from another point. */
    void reset() {
        isReceived = false;
        sentById.clear();
    }

    /** Sends what has changed; returns false if that has to wait. */
    boolean publish(final Market market) {
        final Sent sent = sentById.computeIfAbsent(market.instrumentId(), id -> new Sent());
        final OrderQueue bids = market.bidOrders();
        final OrderQueue asks = market.askOrders();
        if (sent.status != market.status() || bids.changes() + asks.changes() > 0) {
            if (isReceived
                    && !offer(encoder.orderUpdate(market, sent.sequence))
                    && bids.touched().size() + asks.touched().size() <= MAX_WAITING) {
                changesWait = true;
                return false;
            }
            sent.status = market.status();
            sent.sequence = market.sequence();
            sent.time = market.time();
        }
        bids.flush();
        asks.flush();
        return true;
    }

    /** Sends what waits and what is due by the clock. Until the first call nothing is sent. */
    void doWork(final long nowNs, final List<Market> markets, final long journalSequence, final long journalTime) {
        if (!isReceived) {
            snapshotDueNs = nowNs;
            heartbeatDueNs = nowNs;
        }
        isReceived = publication.isConnected();
        if (changesWait) {
            changesWait = false;
            for (int i = 0; i < markets.size(); i++) {
                publish(markets.get(i));
            }
        }
        if (isReceived && nowNs - heartbeatDueNs >= 0) {
            heartbeatDueNs = nowNs + FeedLayout.HEARTBEAT_INTERVAL_NS;
            offer(encoder.heartbeat(journalSequence, journalTime));
        }
        if (isReceived && nowNs - snapshotDueNs >= 0 && !markets.isEmpty()) {
            snapshotDueNs = nowNs + Feed.SNAPSHOT_ROUND_NS / markets.size();
            nextSnapshot = (nextSnapshot + 1) % markets.size();
            final Market market = markets.get(nextSnapshot);
            if (publish(market)) {
                final Sent sent = sentById.get(market.instrumentId());
                offer(encoder.orderSnapshot(market, sent.sequence, sent.time));
            }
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
