package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A market's complete level 3 feed and its subscribers. The book itself stays in the read model. A deep book's snapshot
 * takes a while to read, so each subscriber moves at its own pace through one shared snapshot and one shared list of
 * updates. A subscriber that falls too far behind starts again with a snapshot. Confined to the hub's event loop.
 */
final class CompleteFeed implements BacklogBudget.Holder {
    /** Events are merged into one message until it has this many. */
    private static final int MESSAGE_EVENTS = 1_000;

    /** The memory that a message takes apart from its events, counted in events. */
    private static final int MESSAGE_WEIGHT = 4;

    /** Subscribers who start together read the first pages at once. To keep all pages would take too much memory. */
    private static final int SHARED_PAGES = 4;

    private final MarketMessage[] sharedPages = new MarketMessage[SHARED_PAGES];
    private final Set<CompleteSubscription> members = new LinkedHashSet<>();
    private final List<Update> updates = new ArrayList<>();
    private final LiveMarket market;
    private final OrderSource source;
    private final BacklogBudget budget;
    private List<OrderEvent> events = new ArrayList<>();

    /** The last message of those that {@link #events} were taken from; null if none is waiting. */
    private FeedMessage.OrderEvents latest;

    /** Null unless a subscriber is reading it. */
    private OrderSnapshot snapshot;

    private long updateAfterSnapshot;
    private long firstUpdate;
    private long sequence;
    private int backlog;
    private boolean isFollowing;
    private boolean isRequested;
    private boolean hasNews;

    private record Update(MarketMessage message, int weight) {}

    CompleteFeed(final LiveMarket market, final OrderSource source, final BacklogBudget budget) {
        this.market = market;
        this.source = source;
        this.budget = budget;
    }

    void add(final CompleteSubscription member) {
        members.add(member);
        if (snapshot == null) {
            request();
        } else {
            member.restart();
        }
    }

    void remove(final CompleteSubscription member) {
        if (members.remove(member) && members.isEmpty()) {
            discardBacklog();
        }
    }

    void on(final FeedMessage.AllOrders message) {
        closeUpdate();
        if (message.isRestart() || !isFollowing) {
            members.forEach(member -> member.nextUpdate = CompleteSubscription.NO_UPDATE);
            discardBacklog();
        }
        isFollowing = true;
        isRequested = false;
        hasNews = true;
        sequence = message.orders().sequence();
        if (snapshot == null) {
            snapshot = message.orders();
            updateAfterSnapshot = firstUpdate + updates.size();
        }
    }

    void on(final FeedMessage.OrderEvents message) {
        if (isFollowing && members.isEmpty() && !isRequested) {
            isFollowing = false;
            source.stop((int) market.instrumentId(), Channel.LEVEL3_COMPLETE);
        }
        if (isFollowing) {
            latest = message;
            hasNews = true;
            events.addAll(message.events());
            if (events.size() >= MESSAGE_EVENTS) {
                closeUpdate();
            }
        }
    }

    /** Sends what has arrived since the previous call, and keeps it for the subscribers that had no room. */
    void publish() {
        if (!hasNews) {
            return;
        }
        hasNews = false;
        closeUpdate();
        long oldestNeeded = firstUpdate + updates.size();
        boolean isSnapshotNeeded = false;
        for (final CompleteSubscription member : members) {
            member.restart();
            if (member.nextUpdate != CompleteSubscription.NO_UPDATE) {
                oldestNeeded = Math.min(oldestNeeded, member.nextUpdate);
                isSnapshotNeeded |= member.pagesLeft > 0;
            }
        }
        if (!isSnapshotNeeded) {
            discardSnapshot();
        }
        discardUpdatesBefore(oldestNeeded);
    }

    /** Sends a subscriber as much as it has room for. */
    void serve(final CompleteSubscription member) {
        if (member.nextUpdate == CompleteSubscription.NO_UPDATE) {
            if (snapshot == null) {
                request();
                return;
            }
            member.nextUpdate = updateAfterSnapshot;
            member.pagesLeft = snapshot.pageCount();
            member.pageInProgress = null;
        }
        final MarketListener listener = member.listener();
        if (member.pagesLeft > 0 && snapshot.isLarge()) {
            member.build(() -> nextPage(member), page -> sendPage(member, page));
        } else if (member.pagesLeft > 0) {
            sendPage(member, nextPage(member));
        }
        while (member.pagesLeft == 0 && member.nextUpdate < firstUpdate + updates.size() && listener.isWritable()) {
            listener.send(updates.get((int) (member.nextUpdate++ - firstUpdate)).message());
        }
    }

    /** Returns the page that a subscriber needs next, or null if it needs none or has no room. */
    private MarketMessage nextPage(final CompleteSubscription member) {
        final boolean isDue = member.pagesLeft > 0 && member.listener().isWritable();
        member.pageInProgress = isDue ? page(snapshot.pageCount() - member.pagesLeft) : null;
        return member.pageInProgress;
    }

    private void sendPage(final CompleteSubscription member, final MarketMessage page) {
        final boolean isCurrent = page != null && page == member.pageInProgress && member.pagesLeft > 0;
        member.pageInProgress = null;
        if (isCurrent) {
            member.listener().send(page);
            if (--member.pagesLeft == 0) {
                member.onSnapshotSent();
            }
        }
    }

    private MarketMessage page(final int number) {
        if (number >= SHARED_PAGES) {
            return snapshot.message(market, number);
        }
        if (sharedPages[number] == null) {
            sharedPages[number] = snapshot.message(market, number);
        }
        return sharedPages[number];
    }

    private void discardSnapshot() {
        snapshot = null;
        Arrays.fill(sharedPages, null);
    }

    private void request() {
        if (!isRequested) {
            isRequested = true;
            source.start((int) market.instrumentId(), Channel.LEVEL3_COMPLETE);
        }
    }

    private void closeUpdate() {
        if (latest == null) {
            return;
        }
        final OrderUpdate update = new OrderUpdate(
                sequence, false, latest.sequence(), latest.timeNs(), latest.status(), latest.checksum(), events);
        final int weight = MESSAGE_WEIGHT + events.size();
        updates.add(new Update(update.toMessage(market), weight));
        setBacklog(backlog + weight);
        sequence = latest.sequence();
        latest = null;
        events = new ArrayList<>();
    }

    private void discardUpdatesBefore(final long number) {
        final List<Update> discarded = updates.subList(0, (int) (number - firstUpdate));
        setBacklog(backlog - discarded.stream().mapToInt(Update::weight).sum());
        discarded.clear();
        firstUpdate = number;
    }

    /** Discards all that is kept. Only subscribers who have received everything continue without a new snapshot. */
    @Override
    public void discardBacklog() {
        discardSnapshot();
        discardUpdatesBefore(firstUpdate + updates.size());
        for (final CompleteSubscription member : members) {
            if (member.pagesLeft > 0 || member.nextUpdate < firstUpdate) {
                member.nextUpdate = CompleteSubscription.NO_UPDATE;
                member.pagesLeft = 0;
            }
        }
    }

    private void setBacklog(final int size) {
        budget.onChange(this, size);
        backlog = size;
    }
}
