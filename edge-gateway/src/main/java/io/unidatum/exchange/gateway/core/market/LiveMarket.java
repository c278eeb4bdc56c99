package io.unidatum.exchange.gateway.core.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The market data of one instrument, and its subscribers. Confined to the hub's event loop. */
public final class LiveMarket {

    private static final long NOTHING = -1;
    private static final int MAX_EXACT_DEPTHS = 64;
    private static final int[] COMMON_DEPTHS = {1, 5, 10, 20, 50, 100, 200, 500, 1000};

    private final MarketBook book = new MarketBook();
    private final TradeTape trades = new TradeTape();
    private final Map<Integer, DepthSubscribers> subscribersByDepth = new HashMap<>();
    private final Set<ChannelSubscription> tradeMembers = new LinkedHashSet<>();
    private final Set<MarketFollower> followers = new LinkedHashSet<>();
    private final Set<ChannelSubscription> tickerMembers = new LinkedHashSet<>();
    private final Set<ChannelSubscription> pending = new LinkedHashSet<>();
    private final List<FeedMessage.Trade> newTrades = new ArrayList<>();
    private final int instrumentId;
    private final Level3Book orders;
    private final CompleteFeed completeFeed;
    private final SnapshotBuilder snapshots;
    private final BooleanSupplier isPublisherSilent;
    private String symbol = "";
    private FeedMessage.Ticker ticker;
    private boolean tickerChanged;
    private boolean tradesChanged;
    private boolean hasEarlierTrades;
    private long lastPrice;
    private long missingAfter = NOTHING;

    LiveMarket(
            final int instrumentId,
            final OrderSource source,
            final BacklogBudget budget,
            final SnapshotBuilder snapshots,
            final BooleanSupplier isPublisherSilent) {
        this.instrumentId = instrumentId;
        this.snapshots = snapshots;
        this.isPublisherSilent = isPublisherSilent;
        this.orders = new Level3Book(this, source);
        this.completeFeed = new CompleteFeed(this, source, budget);
    }

    /** Sets the symbol, which the feeds' messages do not carry. */
    LiveMarket named(final String name) {
        symbol = name;
        return this;
    }

    long instrumentId() {
        return Integer.toUnsignedLong(instrumentId);
    }

    CompleteFeed completeFeed() {
        return completeFeed;
    }

    SnapshotBuilder snapshots() {
        return snapshots;
    }

    TradeTape trades() {
        return trades;
    }

    /** The price of the last trade; 0 if there has never been one. */
    long lastPrice() {
        return lastPrice;
    }

    String symbol() {
        return symbol;
    }

    /** Returns the live book. */
    public MarketBook book() {
        return book;
    }

    /** Copies the best levels of each side. */
    public BookLevels top(final int depth) {
        return BookLevels.of(this, book.bids().top(depth), book.asks().top(depth));
    }

    /** Whether the book and the trades may be served. */
    public boolean isKnown() {
        return book.isKnown();
    }

    /**
     * Whether the ticker may be served. Only a publisher knows the ticker of a market that has traded. The ticker from
     * before a first trade that this gateway has seen is served only while a publisher is about to replace it.
     */
    public boolean hasTicker() {
        if (!book.isKnown()) {
            return false;
        }
        if (lastPrice == 0 || ticker != null && ticker.lastPrice() != 0) {
            return true;
        }
        return !hasEarlierTrades && !isPublisherSilent.getAsBoolean();
    }

    /** Returns the 24-hour ticker. Until the publisher sends one, it is derived from the book. */
    public FeedMessage.Ticker ticker() {
        if (ticker != null) {
            return ticker;
        }
        final FeedMessage.Levels bid = book.bids().top(1);
        final FeedMessage.Levels ask = book.asks().top(1);
        return new FeedMessage.Ticker(
                0,
                book.sequence(),
                book.timeNs(),
                first(bid.prices()),
                first(bid.quantities()),
                first(ask.prices()),
                first(ask.quantities()),
                0,
                0,
                0,
                0,
                0,
                BigInteger.ZERO,
                BigInteger.ZERO,
                0,
                book.status());
    }

    /** Applies a message. {@code journalSequence} is the global sequence of the latest {@link FeedMessage.Progress}. */
    void on(final FeedMessage message, final long journalSequence) {
        if (message instanceof FeedMessage.Update update) {
            book.on(update);
        } else if (message instanceof FeedMessage.Trade trade) {
            onTrade(trade, journalSequence);
        } else if (message instanceof FeedMessage.Orders changed) {
            orders.on(changed);
        } else if (message instanceof FeedMessage.OrderEvents events) {
            completeFeed.on(events);
        } else if (message instanceof FeedMessage.AllOrders all) {
            completeFeed.on(all);
        } else if (message instanceof FeedMessage.Book snapshot) {
            book.on(snapshot);
        } else if (message instanceof FeedMessage.Restart restart) {
            onRestart(restart, journalSequence);
        } else if (message instanceof FeedMessage.Ticker now) {
            ticker = now;
            tickerChanged = true;
        }
    }

    private void onTrade(final FeedMessage.Trade trade, final long journalSequence) {
        trades.add(trade, journalSequence);
        lastPrice = trade.price();
        tradesChanged = true;
        newTrades.add(trade);
        if (newTrades.size() == MarketHub.MAX_TRADES) {
            // This bounds the size of a message, and lets followers see each trade before it leaves the tape.
            publishTrades();
        }
    }

    private void onRestart(final FeedMessage.Restart restart, final long journalSequence) {
        // The trades before the gap must reach subscribers first. Afterwards, REST reads them from the database.
        publishTrades();
        trades.on(restart, journalSequence);
        lastPrice = restart.lastPrice();
        if (!book.isKnown()) {
            hasEarlierTrades = lastPrice != 0;
        } else if (missingAfter == NOTHING) {
            missingAfter = book.sequence();
        }
    }

    /** Publishes the changes since the previous call. */
    void publish() {
        if (book.isKnown()) {
            subscribersByDepth.values().forEach(subscribers -> subscribers.publish(this));
        }
        publishTrades();
        if (tickerChanged) {
            tickerChanged = false;
            if (!tickerMembers.isEmpty()) {
                final MarketMessage update = tickerMessage(false);
                tickerMembers.forEach(member -> member.offer(update));
            }
        }
        orders.publish();
        completeFeed.publish();
        if (book.isKnown() && !pending.isEmpty()) {
            final List<ChannelSubscription> waiting = List.copyOf(pending);
            pending.clear();
            waiting.forEach(this::add);
        }
    }

    private void publishTrades() {
        if (!newTrades.isEmpty()) {
            if (!tradeMembers.isEmpty()) {
                final MarketMessage update = new MarketMessage(
                        () -> missingAfter == NOTHING
                                ? MarketJson.trades(this, newTrades, false)
                                : MarketJson.tradesAfterGap(this, newTrades, missingAfter),
                        () -> MarketSbe.trades(this, newTrades, false, missingAfter));
                tradeMembers.forEach(member -> member.offer(update));
            }
            missingAfter = NOTHING;
            newTrades.clear();
        }
        if (tradesChanged) {
            tradesChanged = false;
            followers.forEach(MarketFollower::onTrades);
        }
    }

    /**
     * Adds a subscription. It receives a snapshot, the confirmation and then updates, as soon as the book is available.
     */
    void add(final ChannelSubscription subscription) {
        if (subscription instanceof CompleteSubscription complete) {
            completeFeed.add(complete);
        } else if (subscription.channel() == Channel.LEVEL3) {
            orders.add(subscription);
        } else if (subscription.channel() == Channel.TICKER ? hasTicker() : book.isKnown()) {
            members(subscription).add(subscription);
            subscription.restart();
        } else {
            pending.add(subscription);
        }
    }

    void remove(final ChannelSubscription subscription) {
        pending.remove(subscription);
        if (subscription.channel() == Channel.ORDERBOOK) {
            final DepthSubscribers subscribers = subscribersByDepth.get(subscription.depth());
            if (subscribers != null && subscribers.members().remove(subscription) && subscribers.isEmpty()) {
                subscribersByDepth.remove(subscription.depth());
            }
        } else if (subscription instanceof CompleteSubscription complete) {
            completeFeed.remove(complete);
        } else {
            orders.remove(subscription);
            tradeMembers.remove(subscription);
            tickerMembers.remove(subscription);
        }
    }

    /** Subscribes a follower to trades and to {@code depth} levels per side. Depth 0 selects trades only. */
    public void follow(final MarketFollower follower, final int depth) {
        followers.add(follower);
        if (depth > 0) {
            subscribersByDepth
                    .computeIfAbsent(depth, levels -> new DepthSubscribers(levels, book))
                    .followers()
                    .add(follower);
        }
    }

    /** Unsubscribes a follower. {@code depth} must be the value that it subscribed with. */
    public void leave(final MarketFollower follower, final int depth) {
        followers.remove(follower);
        final DepthSubscribers subscribers = subscribersByDepth.get(depth);
        if (subscribers != null && subscribers.followers().remove(follower) && subscribers.isEmpty()) {
            subscribersByDepth.remove(depth);
        }
    }

    MarketMessage snapshot(final ChannelSubscription subscription) {
        return switch (subscription.channel()) {
            case ORDERBOOK -> subscribersByDepth.get(subscription.depth()).snapshot(this);
            case LEVEL3 -> orders.snapshot();
            case TRADES ->
                new MarketMessage(
                        () -> MarketJson.trades(this, latestTrades(MarketHub.SNAPSHOT_TRADES), true),
                        () -> MarketSbe.trades(this, latestTrades(MarketHub.SNAPSHOT_TRADES), true, NOTHING));
            default -> tickerMessage(true);
        };
    }

    /** The number of levels or orders in a subscription's snapshot. */
    int snapshotSize(final ChannelSubscription subscription) {
        return switch (subscription.channel()) {
            case ORDERBOOK -> subscribersByDepth.get(subscription.depth()).size();
            case LEVEL3 -> orders.size();
            default -> 0;
        };
    }

    /** The latest trades that are known, oldest first. */
    public List<FeedMessage.Trade> latestTrades(final int count) {
        return trades.latest(count);
    }

    /** Returns the retained trades after a trade id, oldest first. Id 0 selects those that have arrived live. */
    public List<FeedMessage.Trade> tradesAfter(final long tradeId) {
        return trades.after(tradeId);
    }

    /**
     * Returns the depth to serve. Each distinct depth costs one comparison per update, so beyond a limit new depths are
     * rounded up to a common one.
     */
    int servedDepth(final int requested) {
        if (subscribersByDepth.containsKey(requested) || subscribersByDepth.size() < MAX_EXACT_DEPTHS) {
            return requested;
        }
        for (final int common : COMMON_DEPTHS) {
            if (common >= requested) {
                return common;
            }
        }
        return COMMON_DEPTHS[COMMON_DEPTHS.length - 1];
    }

    private Set<ChannelSubscription> members(final ChannelSubscription subscription) {
        return switch (subscription.channel()) {
            case ORDERBOOK ->
                subscribersByDepth
                        .computeIfAbsent(subscription.depth(), depth -> new DepthSubscribers(depth, book))
                        .members();
            case TRADES -> tradeMembers;
            default -> tickerMembers;
        };
    }

    private MarketMessage tickerMessage(final boolean isSnapshot) {
        return new MarketMessage(() -> MarketJson.ticker(this, isSnapshot), () -> MarketSbe.ticker(this));
    }

    private static long first(final long[] values) {
        return values.length == 0 ? 0 : values[0];
    }
}
