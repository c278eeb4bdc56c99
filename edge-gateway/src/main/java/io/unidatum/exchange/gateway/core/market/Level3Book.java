package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.protocol.EntryChecksum;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A market's best orders and their subscribers. Updates contain only net changes, sorted in book order, so they do not
 * reveal which removal belongs to which addition. Confined to the hub's event loop.
 */
final class Level3Book {
    private final Map<BookEntry, BookEntry> orders = new TreeMap<>(BookEntry.BOOK_ORDER);
    private final Map<BookEntry, BookEntry> changes = new TreeMap<>(BookEntry.BOOK_ORDER);

    /** The ids of orders added since the last publication. */
    private final Set<Long> added = new LinkedHashSet<>();

    private final Set<ChannelSubscription> members = new LinkedHashSet<>();
    private final EntryChecksum checksum = new EntryChecksum();
    private final LiveMarket market;
    private final OrderSource source;
    private InstrumentStatus status;
    private boolean isRequested;
    private MarketMessage snapshot;
    private boolean isKnown;
    private boolean isReplaced;
    private long publishedSequence;
    private long sequence;
    private long timeNs;

    Level3Book(final LiveMarket market, final OrderSource source) {
        this.market = market;
        this.source = source;
    }

    void add(final ChannelSubscription member) {
        members.add(member);
        if (isKnown) {
            member.restart();
        } else if (!isRequested) {
            isRequested = true;
            source.start((int) market.instrumentId(), Channel.LEVEL3);
        }
    }

    void remove(final ChannelSubscription member) {
        members.remove(member);
    }

    private void forget() {
        orders.clear();
        checksum.reset();
        snapshot = null;
        isKnown = false;
    }

    void on(final FeedMessage.Orders message) {
        if (!isKnown && !message.isSnapshot()) {
            return;
        }
        isRequested = false;
        if (members.isEmpty()) {
            // The book is dropped only now, so that a client that subscribes again in the meantime is served at once.
            forget();
            source.stop(message.instrumentId(), Channel.LEVEL3);
            return;
        }
        if (message.isSnapshot()) {
            forget();
            isKnown = true;
            isReplaced = true;
        }
        for (final BookEntry order : message.orders()) {
            final BookEntry before = order.quantity() == 0 ? orders.remove(order) : orders.put(order, order);
            checksum.change(
                    order.side(), order.price(), order.id(), before == null ? 0 : before.quantity(), order.quantity());
            if (!isReplaced) {
                noteChange(order, before == null);
            }
        }
        snapshot = null;
        sequence = message.sequence();
        timeNs = message.timeNs();
        status = message.status();
    }

    /** Publishes the changes since the previous call. */
    void publish() {
        if (isKnown && isReplaced) {
            members.forEach(Subscription::restart);
        } else if (isKnown && sequence != publishedSequence) {
            final MarketMessage update = message(publishedSequence, changes.values());
            members.forEach(member -> member.offer(update));
        }
        isReplaced = false;
        publishedSequence = sequence;
        changes.clear();
        added.clear();
    }

    /** Returns a snapshot, or null if the book has not been received yet. */
    MarketMessage snapshot() {
        if (snapshot == null && isKnown) {
            snapshot = message(BookChange.SNAPSHOT, List.copyOf(orders.values()));
        }
        return snapshot;
    }

    /** The number of orders in a snapshot. */
    int size() {
        return orders.size();
    }

    private void noteChange(final BookEntry order, final boolean isNew) {
        if (order.quantity() == 0 && added.remove(order.id())) {
            changes.remove(order);
        } else if (changes.put(order, order) == null && isNew) {
            added.add(order.id());
        }
    }

    private MarketMessage message(final long previousSequence, final Collection<BookEntry> entries) {
        final BookChange change = new BookChange(previousSequence, sequence, timeNs, status, checksum.value(), entries);
        return new MarketMessage(
                () -> MarketJson.level3(market, change), () -> MarketSbe.book(market, Channel.LEVEL3, change));
    }
}
