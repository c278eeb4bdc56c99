package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The aggregated order book of one market, built from the feed. Confined to the hub's event loop. */
public final class MarketBook {
    private final BookSide bids = new BookSide(true);
    private final BookSide asks = new BookSide(false);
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

    public BookSide bids() {
        return bids;
    }

    public BookSide asks() {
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
     * Applies a snapshot. After a feed gap, a complete snapshot is turned into level changes. A truncated one cannot
     * be, so clients see a gap in the sequences.
     */
    void on(final FeedMessage.Book book) {
        final boolean isAfterGap = isKnown && book.sequence() > sequence;
        if (isAfterGap && book.truncated()) {
            bids.clear();
            asks.clear();
        }
        if (!isKnown || isAfterGap && book.truncated()) {
            changes.forEach(collected -> collected.restart(book.sequence() + 1));
        }
        final boolean emitsChanges = isAfterGap && !book.truncated() && !changes.isEmpty();
        bids.reset(book.bids(), book.truncated(), emitsChanges ? changeSink(DepthChanges::bids) : null);
        asks.reset(book.asks(), book.truncated(), emitsChanges ? changeSink(DepthChanges::asks) : null);
        isKnown = true;
        advance(book.sequence(), book.timeNs(), book.status());
    }

    private BiConsumer<Long, Long> changeSink(final Function<DepthChanges, Map<Long, Long>> side) {
        return (price, quantity) ->
                changes.forEach(collected -> side.apply(collected).put(price, quantity));
    }

    private void advance(final long newSequence, final long newTimeNs, final InstrumentStatus newStatus) {
        sequence = newSequence;
        timeNs = newTimeNs;
        status = newStatus;
    }
}
