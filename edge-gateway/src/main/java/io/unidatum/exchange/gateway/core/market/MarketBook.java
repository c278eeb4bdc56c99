package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.ArrayList;
import java.util.List;

/** The aggregated order book of one market, built from the feed. Confined to the hub's event loop. */
public final class MarketBook {
    private final BookSide bids = new BookSide(true);
    private final BookSide asks = new BookSide(false);
    private final List<DepthChanges> changes = new ArrayList<>();
    private boolean isKnown;
    private long sequence;
    private long timeNs;
    private long extensions;
    private InstrumentStatus status = InstrumentStatus.OPEN;

    MarketBook() {}

    /** Whether the first snapshot has arrived. The book must not be served before that. */
    public boolean isKnown() {
        return isKnown;
    }

    /** The instrument sequence of the book's last event. */
    public long sequence() {
        return sequence;
    }

    public BookSide bids() {
        return bids;
    }

    public BookSide asks() {
        return asks;
    }

    /**
     * Returns the number of times that a snapshot has extended a truncated book. This can add levels without changing
     * the sequence.
     */
    long extensions() {
        return extensions;
    }

    long timeNs() {
        return timeNs;
    }

    InstrumentStatus status() {
        return status;
    }

    /** Registers and returns a collector of future level changes. */
    public DepthChanges collect() {
        final DepthChanges collected = new DepthChanges(sequence + 1);
        changes.add(collected);
        return collected;
    }

    /** Unregisters a collector. */
    public void forget(final DepthChanges collected) {
        changes.remove(collected);
    }

    void on(final FeedMessage.Update update) {
        bids.apply(update.bids());
        asks.apply(update.asks());
        changes.forEach(collected -> collected.add(update.bids(), update.asks()));
        advance(update.sequence(), update.timeNs(), update.status());
    }

    /**
     * Applies a snapshot. After a feed gap, it is turned into level changes. That is impossible if the old or the new
     * book is cut off, so clients then see a gap in the sequences.
     */
    void on(final FeedMessage.Book book) {
        if (isKnown && book.sequence() == sequence) {
            final boolean hasMoreBids = bids.extend(book.bids(), book.truncated());
            final boolean hasMoreAsks = asks.extend(book.asks(), book.truncated());
            if (hasMoreBids || hasMoreAsks) {
                extensions++;
            }
            return;
        }
        if (!isKnown || book.truncated() || bids.isCut() || asks.isCut()) {
            changes.forEach(collected -> collected.restart(book.sequence() + 1));
        } else {
            changes.forEach(collected -> collected.add(bids.changesTo(book.bids()), asks.changesTo(book.asks())));
        }
        bids.reset(book.bids(), book.truncated());
        asks.reset(book.asks(), book.truncated());
        isKnown = true;
        advance(book.sequence(), book.timeNs(), book.status());
    }

    private void advance(final long newSequence, final long newTimeNs, final InstrumentStatus newStatus) {
        sequence = newSequence;
        timeNs = newTimeNs;
        status = newStatus;
    }
}
