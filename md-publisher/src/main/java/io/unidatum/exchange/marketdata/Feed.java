package io.unidatum.exchange.marketdata;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.unidatum.exchange.protocol.FeedLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Publishes market changes on the SBE feed. Under back pressure, book updates are conflated instead of queued or
 * dropped, so their sequence ranges stay contiguous. Trades wait in each market's bounded history, and are dropped only
 * if it overflows.
 *
 * <p>Nothing is published before {@link #goLive}, so replayed history does not appear as live data. Not thread safe.
 */
final class Feed implements PublishedMarketListener {
    private static final int RESENT_TRADES = 50;
    /** A resync resends trades up to this age, so a shorter outage loses none unless the trade history overflows. */
    private static final long RESENT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int OFFER_ATTEMPTS = 3;
    private static final long[] RESYNC_DELAYS_NS = {TimeUnit.MILLISECONDS.toNanos(100), TimeUnit.SECONDS.toNanos(1)};

    /**
     * The term is long because Aeron drops all data for a receiver that lags the fastest one by more than half a term.
     * The publication window stays small, so that updates are conflated before a long backlog builds up.
     */
    private static final int TERM_LENGTH = 8 * 1024 * 1024;

    private static final int WINDOW_LENGTH = FeedLayout.TERM_LENGTH / 2;

    private final FeedEncoder encoder = new FeedEncoder();
    private final BookSnapshotSchedule snapshots = new BookSnapshotSchedule();
    private final Long2ObjectHashMap<Sent> sentById = new Long2ObjectHashMap<>();
    private final List<Long> resyncsDueNs = new ArrayList<>();
    private final Publication publication;
    private final OrderFeed orders;
    private final IntSupplier receiverCount;
    private final long tickerIntervalNs;
    private boolean live;
    private int receivers;
    private PublishedMarket resending;
    private int nextResync;
    private int marketsToResync;
    private long nextResyncNs;
    private long tickersDueNs;
    private long heartbeatDueNs;
    private long lastWorkNs;

    Feed(
            final Publication publication,
            final OrderFeed orders,
            final IntSupplier receiverCount,
            final long tickerIntervalNs) {
        this.publication = publication;
        this.orders = orders;
        this.receiverCount = receiverCount;
        this.tickerIntervalNs = tickerIntervalNs;
    }

    /** The URI of the Aeron channel to publish on. */
    static String channel(final String host, final int port) {
        final ChannelUri uri = ChannelUri.parse(FeedLayout.publicationChannel(host, port));
        uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(TERM_LENGTH));
        uri.put(CommonContext.PUBLICATION_WINDOW_LENGTH_PARAM_NAME, Integer.toString(WINDOW_LENGTH));
        return uri.toString();
    }

    /** Starts publishing and schedules a full resync. */
    void goLive(final long nowNs) {
        live = true;
        resync(nowNs);
        snapshots.start(nowNs);
        nextResyncNs = nowNs;
        tickersDueNs = nowNs;
        heartbeatDueNs = nowNs;
    }

    /** Stops publishing and clears all state before the journal is reread from another point. */
    void reset() {
        live = false;
        orders.reset();
        sentById.clear();
        resending = null;
        resyncsDueNs.clear();
        nextResync = 0;
        marketsToResync = 0;
    }

    /** The last observed number of receivers. */
    int receivers() {
        return receivers;
    }

    @Override
    public void onTrade(final PublishedMarket market, final LastTrade trade) {
        final Sent sent = sent(market);
        if (!live || (!sent.hasPendingTrades && offer(encoder.trade(market, trade)))) {
            sent.tradesTo = trade.instrumentSequence();
        } else {
            sent.hasPendingTrades = true;
        }
    }

    @Override
    public boolean onBookChange(final PublishedMarket market) {
        final boolean isTaken = sendUpdate(market);
        orders.publish(market);
        return isTaken;
    }

    private boolean sendUpdate(final PublishedMarket market) {
        if (!live) {
            return true;
        }
        if (!sendWaitingTrades(market)) {
            return false;
        }
        final Sent sent = sent(market);
        if (sent.tradesDropped || market.touchedLevels() > FeedEncoder.MAX_UPDATE_LEVELS) {
            // Skip this update. Receivers detect the sequence gap and wait for the resync.
            sent.tradesDropped = false;
            if (resyncsDueNs.isEmpty()) {
                resyncsDueNs.add(lastWorkNs);
            }
            return true;
        }
        return !isBackPressured(publication) && offer(encoder.update(market));
    }

    /** Sends the periodic messages that are due, given the last applied event, and returns a work count. */
    int doWork(final long nowNs, final PublishedMarkets markets, final long journalSequence, final long journalTime) {
        lastWorkNs = nowNs;
        if (!live) {
            return 0;
        }
        orders.doWork(nowNs, markets.all(), journalSequence, journalTime);
        if (!markets.flush() || !finishResending()) {
            return 0;
        }
        int sentCount = 0;
        watchReceivers(nowNs);
        final long lateNs = nowNs - heartbeatDueNs;
        if (lateNs >= 0) {
            // A resting thread gets here late, which must not lower the rate.
            heartbeatDueNs = nowNs - lateNs % FeedLayout.HEARTBEAT_INTERVAL_NS + FeedLayout.HEARTBEAT_INTERVAL_NS;
            offer(encoder.heartbeat(journalSequence, journalTime));
            sentCount++;
        }
        if (!resyncsDueNs.isEmpty() && nowNs - resyncsDueNs.get(0) >= 0) {
            resyncsDueNs.remove(0);
            // Keep the current position in the list of markets. If each resync restarted from the first market,
            // frequent resyncs could starve the last ones.
            marketsToResync = markets.all().size();
        }
        if (marketsToResync > 0 && nowNs - nextResyncNs >= 0) {
            resyncNext(markets, journalTime);
            sentCount++;
            if (!finishResending()) {
                return sentCount;
            }
        }
        if (nowNs - tickersDueNs >= 0) {
            // Only a ticker starts the interval, so the first change after a rest goes out at once.
            final int tickers = sendChangedTickers(markets);
            tickersDueNs = tickers > 0 ? nowNs + tickerIntervalNs : nowNs;
            sentCount += tickers;
        }
        final PublishedMarket market = isBackPressured(publication) ? null : snapshots.poll(nowNs, markets.all());
        if (market != null) {
            sendSnapshot(market);
            sendTicker(market);
            sentCount++;
        }
        return sentCount;
    }

    private void watchReceivers(final long nowNs) {
        final int count = publication.isConnected() ? Math.max(1, receiverCount.getAsInt()) : 0;
        if (count > receivers) {
            resync(nowNs);
        }
        receivers = count;
    }

    private void resync(final long nowNs) {
        // Resync more than once, because a newly detected receiver may not have its Aeron image yet.
        resyncsDueNs.clear();
        for (final long delayNs : RESYNC_DELAYS_NS) {
            resyncsDueNs.add(nowNs + delayNs);
        }
    }

    /**
     * Resyncs the next market. After back pressure, the next call retries the same market. Resyncing all markets in one
     * call could exceed the publication window.
     */
    private void resyncNext(final PublishedMarkets markets, final long journalTime) {
        if (resend(markets.all().get(nextResync), journalTime - RESENT_NS)) {
            nextResync = (nextResync + 1) % markets.all().size();
            marketsToResync--;
        }
    }

    private boolean resend(final PublishedMarket market, final long youngerThan) {
        final long positionBefore = publication.position();
        if (!sendSnapshot(market)) {
            return false;
        }
        nextResyncNs = lastWorkNs + BookSnapshotSchedule.pauseNs((int) (publication.position() - positionBefore));
        sendTicker(market);
        final List<LastTrade> newestFirst = market.tradesAfter(0, PublishedMarket.MAX_RECENT_TRADES);
        int count = Math.min(RESENT_TRADES, newestFirst.size());
        while (count < newestFirst.size() && newestFirst.get(count).time() > youngerThan) {
            count++;
        }
        if (count > 0) {
            final LastTrade oldest = newestFirst.get(count - 1);
            if (!offer(encoder.trade(market, oldest))) {
                return false;
            }
            // Receivers expect the following trades without a gap, so new trades must wait until the remaining old ones
            // have been resent.
            final Sent sent = sent(market);
            sent.tradesTo = oldest.instrumentSequence();
            sent.hasPendingTrades = true;
            resending = market;
        }
        return true;
    }

    /** Returns false while resent trades are back pressured. Snapshots must not overtake them. */
    private boolean finishResending() {
        if (resending != null && sendWaitingTrades(resending)) {
            resending = null;
        }
        return resending == null;
    }

    private int sendChangedTickers(final PublishedMarkets markets) {
        int sentCount = 0;
        for (final PublishedMarket market : markets.all()) {
            final Sent sent = sent(market);
            if (sent.tickerSequence != market.sequence()
                    || sent.tickerMinute != market.window().newestMinute()) {
                sendTicker(market);
                sentCount++;
            }
        }
        return sentCount;
    }

    private boolean sendSnapshot(final PublishedMarket market) {
        if (isBackPressured(publication) || !offer(encoder.snapshot(market))) {
            return false;
        }
        snapshots.onSent(market);
        return true;
    }

    private void sendTicker(final PublishedMarket market) {
        if (offer(encoder.ticker(market))) {
            final Sent sent = sent(market);
            sent.tickerSequence = market.sequence();
            sent.tickerMinute = market.window().newestMinute();
        }
    }

    private boolean sendWaitingTrades(final PublishedMarket market) {
        final Sent sent = sent(market);
        if (sent.hasPendingTrades) {
            if (isBackPressured(publication)) {
                return false;
            }
            final List<LastTrade> newestFirst = market.tradesAfter(sent.tradesTo, PublishedMarket.MAX_RECENT_TRADES);
            if (newestFirst.size() == PublishedMarket.MAX_RECENT_TRADES) {
                // The history is full, so unsent trades may have been evicted. Send a snapshot first: the jump in the
                // book's sequence tells receivers where the gap is.
                if (!sendSnapshot(market)) {
                    return false;
                }
                sent.tradesDropped = true;
            }
            for (int i = newestFirst.size() - 1; i >= 0; i--) {
                final LastTrade trade = newestFirst.get(i);
                if (!offer(encoder.trade(market, trade))) {
                    return false;
                }
                sent.tradesTo = trade.instrumentSequence();
            }
            sent.hasPendingTrades = false;
        }
        return true;
    }

    private boolean offer(final int length) {
        return offer(publication, encoder.buffer(), length);
    }

    /** Whether an offer would fail. Checking first avoids encoding every market's backlog on each retry. */
    static boolean isBackPressured(final Publication publication) {
        return publication.availableWindow() <= 0 && publication.isConnected();
    }

    /** Offers a message. Returns false if it must be retried; having no receivers counts as success. */
    static boolean offer(final Publication publication, final DirectBuffer message, final int length) {
        for (int attempt = 0; attempt < OFFER_ATTEMPTS; attempt++) {
            final long result = publication.offer(message, 0, length);
            if (result > 0 || result == Publication.NOT_CONNECTED) {
                return true;
            }
            if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
                throw new IllegalStateException("the feed's publication is " + Publication.errorString(result));
            }
            if (result == Publication.BACK_PRESSURED) {
                return false;
            }
        }
        return false;
    }

    private Sent sent(final PublishedMarket market) {
        return sentById.computeIfAbsent(market.instrumentId(), id -> new Sent());
    }

    private static final class Sent {
        private long tradesTo;
        private boolean hasPendingTrades;
        private boolean tradesDropped;
        private long tickerSequence = -1;
        private long tickerMinute;
    }
}
