package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.ArrayList;
import java.util.List;

/** The best price levels of one market's book. Confined to the hub's event loop. */
public final class MarketBook {
    private final BestLevels bids = new BestLevels(true);
    private final BestLevels asks = new BestLevels(false);
    private final List<DepthChanges> changes = new ArrayList<>();
    private boolean isKnown;
    private long sequence;
    private long timeNs;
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

    public BestLevels bids() {
        return bids;
    }

    public BestLevels asks() {
        return asks;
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
     * Applies a snapshot, which follows a reload or a large command. It is turned into level changes unless the old
     * or the new book is cut off, in which case clients see a gap in the sequences.
     */
    void on(final FeedMessage.Book book) {
        final int depth = Math.max(book.bids().prices().length, book.asks().prices().length);
        if (!isKnown || depth == BestLevels.CAPACITY || bids.isCut() || asks.isCut()) {
            changes.forEach(collected -> collected.restart(book.sequence() + 1));
        } else {
            changes.forEach(collected -> collected.add(bids.changesTo(book.bids()), asks.changesTo(book.asks())));
        }
        bids.reset(book.bids());
        asks.reset(book.asks());
        isKnown = true;
        advance(book.sequence(), book.timeNs(), book.status());
    }

    private void advance(final long newSequence, final long newTimeNs, final InstrumentStatus newStatus) {
        sequence = newSequence;
        timeNs = newTimeNs;
        status = newStatus;
    }
}
