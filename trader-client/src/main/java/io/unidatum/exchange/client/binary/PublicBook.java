package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.EntryChecksum;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.publicdata.BookDecoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.OrderEventsDecoder;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * An order book that is maintained from {@code Book} or {@code OrderEvents} messages. It holds either price levels or
 * individual orders. Not thread safe.
 */
public final class PublicBook {
    private static final Comparator<Entry> BY_PRICE = Comparator.comparingLong(Entry::price);

    private final Map<Entry, Entry> bids = new TreeMap<>(BY_PRICE.reversed().thenComparingLong(Entry::id));
    private final Map<Entry, Entry> asks = new TreeMap<>(BY_PRICE.thenComparingLong(Entry::id));
    private final EntryChecksum checksum = new EntryChecksum();
    private final String symbol;
    private final DataChannel channel;
    private InstrumentStatus status;
    private long sequence = -1;

    /**
     * An order or a price level.
     *
     * @param price with 8 decimals.
     * @param quantity that is displayed, with 8 decimals.
     * @param id the order's public id; 0 for a level.
     */
    public record Entry(long price, long quantity, long id) {}

    /** An empty book that waits for its snapshot. */
    public PublicBook(final String symbol, final DataChannel channel) {
        this.symbol = symbol;
        this.channel = channel;
    }

    /** The market's symbol, such as {@code DEC/USD}. */
    public String symbol() {
        return symbol;
    }

    /** {@code ORDERBOOK}, {@code LEVEL3} or {@code LEVEL3_COMPLETE}. */
    public DataChannel channel() {
        return channel;
    }

    /** The market's status; during an auction the book may be crossed. */
    public InstrumentStatus status() {
        return status;
    }

    /** The sequence of the last message. */
    public long sequence() {
        return sequence;
    }

    /** The bids, in the order in which they trade. */
    public Collection<Entry> bids() {
        return Collections.unmodifiableCollection(bids.values());
    }

    /** The asks, in the order in which they trade. */
    public Collection<Entry> asks() {
        return Collections.unmodifiableCollection(asks.values());
    }

    /** Applies a message. Returns false on a gap or checksum mismatch, which invalidates the book until a snapshot. */
    public boolean apply(final BookDecoder message) {
        if (!begin(message.snapshot(), message.previousSequence())) {
            return false;
        }
        for (final BookDecoder.EntriesDecoder each : message.entries()) {
            set(each.side(), new Entry(each.price(), each.quantity(), each.id()));
        }
        return end(message.sequence(), message.status(), message.checksum());
    }

    /**
     * Applies a message of the complete level 3 feed, with the same checks. The book is incomplete after a message that
     * is marked as partial.
     */
    public boolean apply(final OrderEventsDecoder message) {
        if (!begin(message.snapshot(), message.previousSequence())) {
            return false;
        }
        for (final OrderEventsDecoder.EventsDecoder each : message.events()) {
            set(each.side(), new Entry(each.price(), each.quantity(), each.id()));
        }
        return end(message.sequence(), message.status(), message.checksum());
    }

    private boolean begin(final BooleanType isSnapshot, final long previousSequence) {
        if (isSnapshot != BooleanType.TRUE) {
            return previousSequence == sequence;
        }
        bids.clear();
        asks.clear();
        checksum.reset();
        return true;
    }

    private void set(final Side side, final Entry entry) {
        final Map<Entry, Entry> entries = side == Side.BUY ? bids : asks;
        final Entry before = entry.quantity() == 0 ? entries.remove(entry) : entries.put(entry, entry);
        checksum.change(side, entry.price(), entry.id(), before == null ? 0 : before.quantity(), entry.quantity());
    }

    private boolean end(final long newSequence, final InstrumentStatus newStatus, final long expectedChecksum) {
        sequence = newSequence;
        status = newStatus;
        return checksum.value() == expectedChecksum;
    }
}
