package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.view.Instrument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds the market data of all instruments. Changes are published once per batch of feed messages, so updates are
 * conflated under load. Confined to one event loop, except for {@link #status()}, {@link #wantsOrders()} and
 * {@code wantsTrades()}.
 */
public final class MarketHub {
    public static final int MAX_TRADES = 1_000;

    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);
    public static final int MAX_LEVELS = 1_000;

    private final Map<Integer, Market> markets = new HashMap<>();
    private final Set<Market> changed = new LinkedHashSet<>();
    private final List<FeedListener> listeners = new ArrayList<>();
    private final AtomicInteger orderListeners = new AtomicInteger();
    private volatile Status status = new Status(0, 0, 0);
    private volatile boolean wantsTrades;

    /**
     * The status of the feed.
     *
     * @param lastMessageNs when the last message came, on the clock of {@link System#nanoTime()}; 0 for never.
     * @param journalSequence last journal event that the feed reflects.
     */
    public record Status(long lastMessageNs, long journalSequence, int books) {
        /** Whether the feed has been silent for longer than a healthy feed can be. */
        public boolean isStale() {
            return lastMessageNs == 0 || System.nanoTime() - lastMessageNs > STALE_NS;
        }
    }

    /** Returns the feed's current status. May be called from any thread. */
    public Status status() {
        return status;
    }

    /** Whether there are level 3 subscribers. May be called from any thread. */
    public boolean wantsOrders() {
        return orderListeners.get() > 0;
    }

    /** Whether there has ever been a subscription to trades. May be called from any thread. */
    boolean wantsTrades() {
        return wantsTrades;
    }

    void onEarlyTrades(final List<TradeShortcut.Early> trades) {
        for (final TradeShortcut.Early early : trades) {
            final Market market = market(early.trade().instrumentId());
            market.on(early);
            changed.add(market);
        }
        changed.forEach(Market::publish);
        changed.clear();
    }

    /** Adds a listener for all markets. Call before the first message, or on the event loop. */
    public void listen(final FeedListener listener) {
        listeners.add(listener);
    }

    /** Applies a batch of feed messages and publishes the changes. */
    public void onMessages(final List<FeedMessage> messages) {
        long journalSequence = status.journalSequence();
        int books = status.books();
        for (final FeedMessage message : messages) {
            if (message instanceof FeedMessage.Heartbeat heartbeat) {
                // Ignore heartbeats from a publisher that lags behind another.
                if (heartbeat.journalSequence() >= journalSequence) {
                    journalSequence = heartbeat.journalSequence();
                    for (final Market market : markets.values()) {
                        market.onHeartbeat(journalSequence);
                    }
                }
                continue;
            }
            if (message instanceof FeedMessage.OrdersEnded) {
                markets.values().forEach(market -> market.orders().forget());
                continue;
            }
            final Market market = market(message.instrumentId());
            if (message instanceof FeedMessage.Book && !market.isKnown()) {
                books++;
            }
            market.on(message);
            changed.add(market);
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).on(market, message);
            }
        }
        changed.forEach(Market::publish);
        changed.clear();
        status = new Status(System.nanoTime(), journalSequence, books);
    }

    /**
     * Subscribes. The snapshot and the confirmation are sent at once, or as soon as the market data is there.
     *
     * @param id the client's request id, echoed in the confirmation; null if there is none.
     */
    public Subscription subscribe(
            final MarketListener listener,
            final Channel channel,
            final Instrument instrument,
            final int depth,
            final JsonNode id) {
        final Market market = market(instrument);
        final ChannelSubscription subscription =
                new ChannelSubscription(listener, channel, market, market.servedDepth(depth), id);
        wantsTrades |= channel == Channel.TRADES;
        market.add(subscription);
        return subscription;
    }

    /**
     * Returns a market's recent trades, for merging with older ones from the database.
     *
     * @return the latest trades; none while the feed is silent, since newer ones may be missing then.
     */
    public RecentTrades recentTrades(final Instrument instrument) {
        return status.isStale()
                ? new RecentTrades(List.of(), RecentTrades.UNKNOWN)
                : market(instrument).recentTrades();
    }

    /**
     * Determines whether the last {@code count} trades need a backfill.
     *
     * @return the instrument sequence up to which trades may be missing, or 0 if none are.
     */
    public long lastUnknownTrade(final Instrument instrument, final int count) {
        return market(instrument).lastUnknownTrade(count);
    }

    /** Adds older trades, newest first. The list must hold all of them, or as many as a market retains. */
    public void addPastTrades(final Instrument instrument, final List<FeedMessage.Trade> trades) {
        market(instrument).addPast(trades);
    }

    /** Returns a market, creating an empty one if necessary. */
    public Market market(final int instrumentId) {
        return markets.computeIfAbsent(instrumentId, id -> new Market(id, orderListeners));
    }

    /** Returns a market, or fails with 503 if its book has not been received yet. */
    public Market require(final Instrument instrument) {
        final Market market = market(instrument);
        if (!market.isKnown()) {
            throw ApiError.unavailable("MARKET_DATA_UNAVAILABLE", "no market data yet: try again in a moment");
        }
        return market;
    }

    Market market(final Instrument instrument) {
        return market(instrument.instrumentId()).named(instrument.symbol());
    }
}
