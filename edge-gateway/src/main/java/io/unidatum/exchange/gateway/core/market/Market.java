package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The market data of one instrument, and its subscribers. Confined to the hub's event loop. */
public final class Market {
    static final int MAX_TRADES = MarketHub.MAX_TRADES;

    private static final int SNAPSHOT_TRADES = 50;
    private static final long NOTHING = -1;
    private static final int MAX_EXACT_DEPTHS = 64;
    private static final int[] COMMON_DEPTHS = {1, 5, 10, 20, 50, 100, 200, 500, 1000};

    private final MarketBook book = new MarketBook();
    private final Level3Book orders = new Level3Book(this);
    private final ArrayDeque<FeedMessage.Trade> trades = new ArrayDeque<>();
    private final Map<Integer, BookGroup> groups = new HashMap<>();
    private final Set<ChannelSubscription> tradeMembers = new LinkedHashSet<>();
    private final Set<MarketFollower> followers = new LinkedHashSet<>();
    private final Set<ChannelSubscription> tickerMembers = new LinkedHashSet<>();
    private final Set<ChannelSubscription> pending = new LinkedHashSet<>();
    private final List<FeedMessage.Trade> newTrades = new ArrayList<>();
    private final TradeMarks marks = new TradeMarks();
    private final TradeDeduplicator deduplicator = new TradeDeduplicator();
    private final int instrumentId;
    private final AtomicInteger orderListeners;
    private String symbol = "";
    private FeedMessage.Ticker ticker;
    private boolean tickerChanged;
    private boolean tradesChanged;
    private boolean pastKnown;
    /** The id of the newest trade that came only from the database; 0 if none. */
    private long lastPastId;

    private long missingAfter = NOTHING;

    /** {@code orderListeners} counts the subscriptions to {@link Channel#LEVEL3} of all markets. */
    Market(final int instrumentId, final AtomicInteger orderListeners) {
        this.instrumentId = instrumentId;
        this.orderListeners = orderListeners;
    }

    /** Sets the symbol. Feed messages for a market can arrive before the journal event that defines it. */
    Market named(final String name) {
        symbol = name;
        return this;
    }

    long instrumentId() {
        return Integer.toUnsignedLong(instrumentId);
    }

    Level3Book orders() {
        return orders;
    }

    String symbol() {
        return symbol;
    }

    /** Returns the live book. */
    public MarketBook book() {
        return book;
    }

    boolean isKnown() {
        return book.isKnown();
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
                0,
                0,
                0,
                book.status());
    }

    void on(final FeedMessage message) {
        if (message instanceof FeedMessage.Book snapshot) {
            book.on(snapshot);
        } else if (message instanceof FeedMessage.Update update) {
            book.on(update);
        } else if (message instanceof FeedMessage.Orders changed) {
            orders.on(changed);
        } else if (message instanceof FeedMessage.Trade trade) {
            // The backfill from the database may already have added this trade.
            if (trades.isEmpty() || trade.sequence() > trades.getLast().sequence()) {
                trades.addLast(trade);
                marks.onTrade(trade.sequence());
            }
            if (trades.size() > MAX_TRADES) {
                marks.onRemoved(trades.removeFirst().sequence());
            }
            lastPastId = Math.min(lastPastId, trade.tradeId() - 1);
            tradesChanged = true;
            if (deduplicator.isNew(trade)) {
                newTrades.add(trade);
            }
        } else if (message instanceof FeedMessage.MissingTrades missing) {
            // The trades before the gap must reach subscribers first. Afterwards, REST reads them from the database.
            publishTrades();
            trades.clear();
            marks.clear();
            pastKnown = false;
            missingAfter = deduplicator.isPublished(missing.before()) ? missingAfter : missing.after();
        } else if (message instanceof FeedMessage.Ticker now) {
            ticker = now;
            tickerChanged = true;
        }
    }

    /** Applies an early trade to the trades channel only. All other state stays in step with the feed. */
    void on(final TradeShortcut.Early early) {
        if (deduplicator.isNext(early)) {
            newTrades.add(early.trade());
        }
    }

    void onHeartbeat(final long journalSequence) {
        marks.onHeartbeat(journalSequence);
    }

    RecentTrades recentTrades() {
        return new RecentTrades(List.copyOf(trades), marks.completeFrom());
    }

    /**
     * Returns the instrument sequence up to which trades must be backfilled, or 0 if the last {@code count} need no
     * backfill.
     */
    long lastUnknownTrade(final int count) {
        if (pastKnown || !book.isKnown() || trades.size() >= count) {
            return 0;
        }
        return trades.isEmpty() ? book.sequence() : trades.getFirst().sequence() - 1;
    }

    /** Prepends older trades, given newest first. */
    void addPast(final List<FeedMessage.Trade> past) {
        for (final FeedMessage.Trade trade : past) {
            if (trades.size() < MAX_TRADES
                    && (trades.isEmpty() || trade.sequence() < trades.getFirst().sequence())) {
                trades.addFirst(trade);
                lastPastId = Math.max(lastPastId, trade.tradeId());
            }
        }
        pastKnown = true;
    }

    /** Publishes the changes since the previous call. */
    void publish() {
        if (book.isKnown()) {
            groups.values().forEach(group -> group.publish(this));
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
        if (subscription.channel() == Channel.LEVEL3) {
            orderListeners.incrementAndGet();
            orders.members().add(subscription);
            if (orders.isKnown()) {
                subscription.restart();
            }
        } else if (book.isKnown()) {
            members(subscription).add(subscription);
            subscription.restart();
        } else {
            pending.add(subscription);
        }
    }

    void remove(final ChannelSubscription subscription) {
        pending.remove(subscription);
        if (subscription.channel() == Channel.ORDERBOOK) {
            final BookGroup group = groups.get(subscription.depth());
            if (group != null && group.members().remove(subscription) && group.isEmpty()) {
                groups.remove(subscription.depth());
            }
        } else if (orders.members().remove(subscription)) {
            orderListeners.decrementAndGet();
        } else {
            tradeMembers.remove(subscription);
            tickerMembers.remove(subscription);
        }
    }

    /** Subscribes a follower to trades and to {@code depth} levels per side. Depth 0 selects trades only. */
    public void follow(final MarketFollower follower, final int depth) {
        followers.add(follower);
        if (depth > 0) {
            groups.computeIfAbsent(depth, levels -> new BookGroup(levels, book))
                    .followers()
                    .add(follower);
        }
    }

    /** Unsubscribes a follower. {@code depth} must be the value that it subscribed with. */
    public void leave(final MarketFollower follower, final int depth) {
        followers.remove(follower);
        final BookGroup group = groups.get(depth);
        if (group != null && group.followers().remove(follower) && group.isEmpty()) {
            groups.remove(depth);
        }
    }

    MarketMessage snapshot(final ChannelSubscription subscription) {
        return switch (subscription.channel()) {
            case ORDERBOOK -> groups.get(subscription.depth()).snapshot(this);
            case LEVEL3 -> orders.snapshot();
            case TRADES ->
                new MarketMessage(
                        () -> MarketJson.trades(this, publishedTrades(SNAPSHOT_TRADES), true),
                        () -> MarketSbe.trades(this, publishedTrades(SNAPSHOT_TRADES), true, NOTHING));
            default -> tickerMessage(true);
        };
    }

    /** The latest trades that are known, oldest first. */
    public List<FeedMessage.Trade> latestTrades(final int count) {
        return trades.stream().skip(Math.max(0, trades.size() - count)).toList();
    }

    /** Returns the latest trades, including those received only through the shortcut so far. */
    List<FeedMessage.Trade> publishedTrades(final int count) {
        final List<FeedMessage.Trade> all = Stream.concat(
                        trades.stream(),
                        deduplicator.aheadOf(
                                trades.isEmpty() ? 0 : trades.getLast().sequence()))
                .toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** Returns the retained trades after a trade id, oldest first. Id 0 selects those received from the feed. */
    public List<FeedMessage.Trade> tradesAfter(final long tradeId) {
        final long last = tradeId == 0 ? lastPastId : tradeId;
        final ArrayDeque<FeedMessage.Trade> found = new ArrayDeque<>();
        for (final Iterator<FeedMessage.Trade> latest = trades.descendingIterator(); latest.hasNext(); ) {
            final FeedMessage.Trade trade = latest.next();
            if (trade.tradeId() <= last) {
                break;
            }
            found.addFirst(trade);
        }
        return List.copyOf(found);
    }

    /**
     * Returns the depth to serve. Each distinct depth costs one comparison per update, so beyond a limit new depths are
     * rounded up to a common one.
     */
    int servedDepth(final int requested) {
        if (groups.containsKey(requested) || groups.size() < MAX_EXACT_DEPTHS) {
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
                groups.computeIfAbsent(subscription.depth(), depth -> new BookGroup(depth, book))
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
