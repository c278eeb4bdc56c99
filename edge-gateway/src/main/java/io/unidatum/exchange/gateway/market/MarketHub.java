package io.unidatum.exchange.gateway.market;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.view.Instrument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * All markets as the feed last told of them. Lives on one event loop, where every method but {@link #status()} and
 * those that say what it wants must be called. What a list of feed messages changed is published once at its end, so a
 * busy feed conflates by itself.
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
     * How the feed stands.
     *
     * @param lastMessageNs when the last message came, on the clock of {@link System#nanoTime()}; 0 for never.
     * @param journalSequence last journal event that the feed reflects.
     */
    public record Status(long lastMessageNs, long journalSequence, int books) {
        /** Whether the feed has been silent for longer than it ever is when it works. */
        public boolean isStale() {
            return lastMessageNs == 0 || System.nanoTime() - lastMessageNs > STALE_NS;
        }
    }

    /** A snapshot of how the feed stands. Any thread may ask. */
    public Status status() {
        return status;
    }

    /** Whether anybody listens to a book order by order. Any thread may ask. */
    public boolean wantsOrders() {
        return orderListeners.get() > 0;
    }

    /** Whether anybody has ever subscribed to trades. Any thread may ask. */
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

    /** Tells somebody of all that happens; before the first message, or on the event loop. */
    public void listen(final FeedListener listener) {
        listeners.add(listener);
    }

    /** Takes in what the feed brought. */
    public void onMessages(final List<FeedMessage> messages) {
        long journalSequence = status.journalSequence();
        for (final FeedMessage message : messages) {
            if (message instanceof FeedMessage.Heartbeat heartbeat) {
                // Of several publishers one may lag.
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
            market.on(message);
            changed.add(market);
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).on(market, message);
            }
        }
        changed.forEach(Market::publish);
        changed.clear();
        final int books =
                (int) markets.values().stream().filter(Market::isKnown).count();
        status = new Status(System.nanoTime(), journalSequence, books);
    }

    /**
     * Subscribes. The snapshot and the confirmation are sent at once, or as soon as the market data is there.
     *
     * @param id the listener's own, which the confirmation gives back; null if there is none.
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
     * What the feed has told of a market's trades, for who has the earlier ones from the database.
     *
     * @return the latest trades; none while the feed is silent, since newer ones may be missing then.
     */
    public RecentTrades recentTrades(final Instrument instrument) {
        return status.isStale()
                ? new RecentTrades(List.of(), RecentTrades.UNKNOWN)
                : market(instrument).recentTrades();
    }

    /**
     * Where the trades end that the feed has not told, if there may be any among the last ones.
     *
     * @return instrument sequence that they are not above; 0 if nothing can be missing.
     */
    public long lastUnknownTrade(final Instrument instrument, final int count) {
        return market(instrument).lastUnknownTrade(count);
    }

    /** Takes in the trades that the feed has not told, newest first: all there are, or as many as are kept. */
    public void addPastTrades(final Instrument instrument, final List<FeedMessage.Trade> trades) {
        market(instrument).addPast(trades);
    }

    /** A market, of which nothing may be known yet. */
    public Market market(final int instrumentId) {
        return markets.computeIfAbsent(instrumentId, id -> new Market(id, orderListeners));
    }

    /** A market whose book is known; answers with 503 while there is no market data. */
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
