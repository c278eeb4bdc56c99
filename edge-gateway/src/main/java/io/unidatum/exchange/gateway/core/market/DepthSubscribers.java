package io.unidatum.exchange.gateway.core.market;

import java.util.LinkedHashSet;
import java.util.Set;

/** The subscribers to one depth of a book, and the levels last sent to them. They share each update message. */
final class DepthSubscribers {
    private final int depth;
    private final Set<ChannelSubscription> members = new LinkedHashSet<>();
    private final Set<MarketFollower> followers = new LinkedHashSet<>();
    private FeedMessage.Levels bids;
    private FeedMessage.Levels asks;
    private long sequence;

    DepthSubscribers(final int depth, final MarketBook book) {
        this.depth = depth;
        this.bids = book.bids().top(depth);
        this.asks = book.asks().top(depth);
        this.sequence = book.sequence();
    }

    Set<ChannelSubscription> members() {
        return members;
    }

    Set<MarketFollower> followers() {
        return followers;
    }

    boolean isEmpty() {
        return members.isEmpty() && followers.isEmpty();
    }

    void publish(final LiveMarket market) {
        final MarketBook book = market.book();
        if (book.sequence() == sequence) {
            return;
        }
        final FeedMessage.Levels newBids = book.bids().top(depth);
        final FeedMessage.Levels newAsks = book.asks().top(depth);
        final FeedMessage.Levels bidChanges = book.bids().changes(bids, newBids);
        final FeedMessage.Levels askChanges = book.asks().changes(asks, newAsks);
        final SideChange bidSide = new SideChange(bids, newBids, bidChanges);
        final SideChange askSide = new SideChange(asks, newAsks, askChanges);
        final long before = sequence;
        bids = newBids;
        asks = newAsks;
        sequence = book.sequence();
        if (!members.isEmpty()) {
            final MarketMessage update = new MarketMessage(
                    () -> MarketJson.bookUpdate(
                            BookLevels.of(market, bidChanges, askChanges), before, BookChecksum.of(newBids, newAsks)),
                    () -> MarketSbe.levels(
                            market,
                            BookLevels.of(market, newBids, newAsks),
                            before,
                            BookEntry.of(bidChanges, askChanges)));
            members.forEach(member -> member.offer(update));
        }
        followers.forEach(follower -> follower.onBook(bidSide, askSide, sequence));
    }

    MarketMessage snapshot(final LiveMarket market) {
        final BookLevels book = BookLevels.of(market, bids, asks);
        return new MarketMessage(
                () -> MarketJson.bookSnapshot(book),
                () -> MarketSbe.levels(market, book, BookChange.SNAPSHOT, BookEntry.of(book.bids(), book.asks())));
    }

    /** The number of levels in a snapshot. */
    int size() {
        return bids.prices().length + asks.prices().length;
    }
}
