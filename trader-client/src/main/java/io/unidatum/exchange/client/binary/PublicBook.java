package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.EntryChecksum;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.publicdata.BookDecoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * An order book that is maintained from {@code Book} messages. It holds either price levels or individual orders. Not
 * thread safe.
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

    /** {@code ORDERBOOK} or {@code LEVEL3}. */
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
        if (message.snapshot() == BooleanType.TRUE) {
            bids.clear();
            asks.clear();
            checksum.reset();
        } else if (message.previousSequence() != sequence) {
            return false;
        }
        for (final BookDecoder.EntriesDecoder each : message.entries()) {
            final Map<Entry, Entry> side = each.side() == Side.BUY ? bids : asks;
            final Entry entry = new Entry(each.price(), each.quantity(), each.id());
            final Entry before = entry.quantity() == 0 ? side.remove(entry) : side.put(entry, entry);
            checksum.change(
                    each.side(), entry.price(), entry.id(), before == null ? 0 : before.quantity(), entry.quantity());
        }
        sequence = message.sequence();
        status = message.status();
        return checksum.value() == message.checksum();
    }
}
