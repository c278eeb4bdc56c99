package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the market data of all instruments. Books and trades come from the gateway's own journal, and tickers from the
 * publishers. Changes are published once per batch of messages, so updates are conflated under load. Confined to one
 * event loop, unless a method states otherwise.
 */
public final class MarketHub {
    public static final int MAX_TRADES = 1_000;
    public static final int SNAPSHOT_TRADES = 50;
    public static final int MAX_LEVELS = 1_000;
    public static final String NO_TICKERS =
            "this exchange has no tickers, because it runs no market data publisher: use trades, books or candles";

    private static final Logger LOGGER = LoggerFactory.getLogger(MarketHub.class);
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);

    private final Map<Integer, LiveMarket> markets = new HashMap<>();
    private final Set<LiveMarket> changed = new LinkedHashSet<>();
    private final List<FeedListener> listeners = new ArrayList<>();
    private final BacklogBudget backlogs = new BacklogBudget();
    private final OrderSource orders;
    private final SnapshotBuilder snapshots;
    private final BooleanSupplier isJournalLate;
    private final boolean hasPublishers;
    private volatile Status status = new Status(0, 0, 0);
    private long journalSequence;
    private volatile long restartSequence;

    /**
     * The status of the publishers' feed.
     *
     * @param lastMessageNs when the last heartbeat came, on the clock of {@link System#nanoTime()}; 0 for never.
     * @param journalSequence last journal event that the feed reflects.
     * @param books the number of books that the hub knows.
     */
    public record Status(long lastMessageNs, long journalSequence, int books) {
        /** Whether the feed has been silent for longer than a healthy feed can be, so that tickers are out of date. */
        public boolean isStale() {
            return lastMessageNs == 0 || System.nanoTime() - lastMessageNs > STALE_NS;
        }
    }

    /**
     * Creates a hub without markets.
     *
     * @param isJournalLate tells any thread whether the read model is, or may be, behind the cluster.
     * @param hasPublishers whether the exchange is configured with publishers, even if none is running.
     */
    public MarketHub(
            final OrderSource orders,
            final SnapshotBuilder snapshots,
            final BooleanSupplier isJournalLate,
            final boolean hasPublishers) {
        this.snapshots = snapshots;
        this.orders = orders;
        this.isJournalLate = isJournalLate;
        this.hasPublishers = hasPublishers;
    }

    /** Whether the exchange offers tickers at all. May be called from any thread. */
    public boolean offersTickers() {
        return hasPublishers;
    }

    /** Fails with TICKERS_OFF, which no retry can change, unless tickers are offered. May be called from any thread. */
    public void requireTickers() {
        if (!hasPublishers) {
            throw ApiError.notFound("TICKERS_OFF", NO_TICKERS);
        }
    }

    /** Returns the status of the publishers' feed. May be called from any thread. */
    public Status status() {
        return status;
    }

    /** Whether books and trades, or optionally tickers, may be out of date. May be called from any thread. */
    public boolean isStale(final boolean withTickers) {
        return isJournalLate.getAsBoolean() || withTickers && status.isStale();
    }

    /** A global sequence that covers all trades that the feed has not delivered. May be called from any thread. */
    public long restartSequence() {
        return restartSequence;
    }

    /** Adds a listener for all markets. Call before the first message, or on the event loop. */
    public void listen(final FeedListener listener) {
        listeners.add(listener);
    }

    /** Applies a batch of messages and publishes the changes. */
    public void onMessages(final List<FeedMessage> messages) {
        for (final FeedMessage message : messages) {
            if (message instanceof FeedMessage.Progress progress) {
                journalSequence = progress.journalSequence();
            } else if (message instanceof FeedMessage.Heartbeat heartbeat) {
                // One publisher may lag behind another.
                final long reflected = Math.max(heartbeat.journalSequence(), status.journalSequence());
                status = new Status(System.nanoTime(), reflected, status.books());
            } else {
                apply(message);
            }
        }
        changed.forEach(LiveMarket::publish);
        changed.clear();
        backlogs.enforce();
        listeners.forEach(FeedListener::onBatchEnd);
    }

    private void apply(final FeedMessage message) {
        final LiveMarket market = market(message.instrumentId());
        if (message instanceof FeedMessage.Book && !market.isKnown()) {
            status = new Status(status.lastMessageNs(), status.journalSequence(), status.books() + 1);
        }
        if (message instanceof FeedMessage.Restart) {
            restartSequence = journalSequence;
        }
        changed.add(market);
        try {
            market.on(message, journalSequence);
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).on(market, message);
            }
        } catch (final RuntimeException ex) {
            // The book is updated before its listeners run. Continue, because no snapshot would repair a lost batch.
            LOGGER.error("event=market_message_failed instrument={}", market.instrumentId(), ex);
        }
    }

    /**
     * Subscribes. The snapshot and the confirmation are sent at once, or as soon as the market data is there.
     *
     * @param id the client's request id, echoed in the confirmation; null if there is none.
     */
    public Subscription subscribe(
            final MarketListener listener,
            final Channel channel,
            final InstrumentInfo instrument,
            final int depth,
            final JsonNode id) {
        final LiveMarket market = market(instrument);
        final ChannelSubscription subscription = channel == Channel.LEVEL3_COMPLETE
                ? new CompleteSubscription(listener, market, id)
                : new ChannelSubscription(listener, channel, market, market.servedDepth(depth), id);
        market.add(subscription);
        return subscription;
    }

    /**
     * Returns a market's recent trades, for merging with older ones from the database.
     *
     * @return the latest trades; none while the gateway is behind, since newer ones may be missing then.
     */
    public RecentTrades recentTrades(final InstrumentInfo instrument) {
        return isStale(false)
                ? new RecentTrades(List.of(), RecentTrades.UNKNOWN)
                : market(instrument).trades().recent();
    }

    /**
     * Determines whether the last {@code count} trades need a backfill.
     *
     * @return the instrument sequence up to which trades may be missing, or 0 if none are.
     */
    public long lastUnknownTrade(final InstrumentInfo instrument, final int count) {
        final LiveMarket market = market(instrument);
        return market.isKnown()
                ? market.trades().lastUnknown(count, market.book().sequence())
                : 0;
    }

    /** Adds older trades, newest first. The list must hold all of them, or as many as a market retains. */
    public void addPastTrades(final InstrumentInfo instrument, final List<FeedMessage.Trade> trades) {
        market(instrument).trades().addPast(trades);
    }

    /** Returns a market, creating an empty one if necessary. */
    public LiveMarket market(final int instrumentId) {
        return markets.computeIfAbsent(
                instrumentId, id -> new LiveMarket(id, orders, backlogs, snapshots, () -> status.isStale()));
    }

    /** Returns a market, or fails with MARKET_DATA_UNAVAILABLE if its book has not been received yet. */
    public LiveMarket require(final InstrumentInfo instrument) {
        return require(instrument, LiveMarket::isKnown);
    }

    /** Returns a market, or fails with MARKET_DATA_UNAVAILABLE if it does not have the data that is needed. */
    LiveMarket require(final InstrumentInfo instrument, final Predicate<LiveMarket> hasData) {
        final LiveMarket market = market(instrument);
        if (!hasData.test(market)) {
            throw unavailable();
        }
        return market;
    }

    /**
     * Summarises the markets that have the data that is needed. A new market is left out until its data
     * arrives. Fails with MARKET_DATA_UNAVAILABLE if all lack the data, or if one lacks it because no publisher runs: a
     * client would take a market that stays missing for a delisted one.
     */
    List<MarketSummary> having(final List<InstrumentInfo> instruments, final Predicate<LiveMarket> hasData) {
        final List<MarketSummary> found = new ArrayList<>();
        for (final InstrumentInfo instrument : instruments) {
            final LiveMarket market = market(instrument);
            if (hasData.test(market)) {
                found.add(MarketSummary.of(instrument, market));
            } else if (market.isKnown() && status.isStale()) {
                throw unavailable();
            }
        }
        if (found.isEmpty() && !instruments.isEmpty()) {
            throw unavailable();
        }
        return found;
    }

    private static ApiException unavailable() {
        return ApiError.unavailable("MARKET_DATA_UNAVAILABLE", "no market data yet: try again in a moment");
    }

    LiveMarket market(final InstrumentInfo instrument) {
        return market(instrument.instrumentId()).named(instrument.symbol());
    }
}
