package io.unidatum.exchange.engine;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.book.BookPools;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.MatchListener;
import io.unidatum.exchange.book.MatchingBook;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** An instrument and its book. The book counts prices in ticks and quantities in lots. */
final class Instrument implements Timed {
    final long id;
    /** A dense index that is local to this process and not part of the replicated state. */
    final int slot;

    final Asset base;
    final Asset quote;
    final long tickSize;
    final long lotSize;
    final Divisor tick;
    final Divisor lot;
    /** The instrument's symbol, zero padded to 20 characters. */
    final DirectBuffer symbol;
    /**
     * The notional of one lot at a price of one tick, in base units of the quote asset. An order's exact notional is
     * its ticks times its lots times this value.
     */
    final long notionalPerTickLot;

    /** The minimum order notional, expressed as ticks times lots. */
    private final long minTickLots;

    final MatchingBook<EngineOrder> book;
    long sequence;
    /** The last trade price; 0 if the instrument has never traded. */
    long lastPrice;

    long maxOrderQuantity;
    /** The price protection band of market orders, in parts per million. */
    int protectionBand;
    /** The price collar in parts per million of the last price; 0 if there is none. */
    int collar;
    /** The duration of a halt caused by the collar; 0 means until an operator ends it. */
    long haltDurationNs;
    /** The duration of the auction after a timed halt; 0 if there is none. */
    long auctionDurationNs;

    InstrumentStatus status = InstrumentStatus.OPEN;
    /** Whether the instrument is not OPEN, has a price collar or is being purged. If not, orders skip those checks. */
    boolean isRestricted;

    /** The collar's reference price, and the number of the command for which it was captured. */
    long collarReference;

    long collarCommand;

    final TriggerBook triggers = new TriggerBook();
    final Expiries expiries = new Expiries();
    /** Lowest and highest price of the current execution, in ticks; the highest is 0 if it has not traded. */
    long lowestTraded = Long.MAX_VALUE;

    long highestTraded;
    /** Whether this instrument is queued to have its triggered orders executed; see {@link TriggerCascade}. */
    boolean inCascade;

    Instrument nextInCascade;

    private Purge purge;
    private long restoredOrders;
    private int heapIndex = NOT_TIMED;

    Instrument(
            final InstrumentTerms terms,
            final int slot,
            final MatchListener<EngineOrder> listener,
            final BookPools pools) {
        this.slot = slot;
        id = terms.id();
        base = terms.base();
        quote = terms.quote();
        tickSize = terms.tickSize();
        lotSize = terms.lotSize();
        tick = new Divisor(tickSize);
        lot = new Divisor(lotSize);
        maxOrderQuantity = terms.maxOrderQuantity();
        protectionBand = terms.protectionBand();
        symbol = terms.symbol();
        notionalPerTickLot = Money.notionalPerTickLot(tickSize, lotSize);
        minTickLots = 1 + (ProtocolLimits.MIN_NOTIONAL - 1) / notionalPerTickLot;
        book = new MatchingBook<>(listener, pools);
    }

    @Override
    public long timedId() {
        return id;
    }

    @Override
    public int heapIndex() {
        return heapIndex;
    }

    @Override
    public void heapIndex(final int index) {
        heapIndex = index;
    }

    void status(final InstrumentStatus newStatus) {
        status = newStatus;
        updateRestriction();
    }

    /** Whether a {@link Purge} is in progress, during which the instrument accepts no orders and does not trade. */
    boolean isPurging() {
        return purge != null;
    }

    /** The purge in progress, or null. */
    Purge purge() {
        return purge;
    }

    /** Called only by {@link Purges}. */
    void purge(final Purge newPurge) {
        purge = newPurge;
        updateRestriction();
    }

    /** Sets the configurable rules. The quantity is in protocol units; band and collar are in parts per million. */
    void rules(
            final long newMaxOrderQuantity,
            final int newProtectionBand,
            final int newCollar,
            final long newHaltDurationNs,
            final long newAuctionDurationNs) {
        maxOrderQuantity = newMaxOrderQuantity;
        protectionBand = newProtectionBand;
        collar = newCollar;
        haltDurationNs = newHaltDurationNs;
        auctionDurationNs = newAuctionDurationNs;
        updateRestriction();
    }

    /** Puts an order at the back of its price level. The caller writes OrderRested next. */
    void rest(final EngineOrder order) {
        book.rest(order);
        onQueued(order);
    }

    /** Notes that the instrument's next event puts an order at the back of its price level. */
    void onQueued(final EngineOrder order) {
        order.priority = sequence + 1;
    }

    /**
     * Puts an order from a snapshot at the back of its price level.
     *
     * @param publicId 0 if the snapshot has none. A counter then gives the order its priority, which stays below that
     *     of later orders because orders cannot outnumber the past events.
     */
    void restore(final EngineOrder order, final long publicId) {
        book.rest(order);
        order.priority = publicId == 0 ? ++restoredOrders : publicId;
    }

    /** Passes each resting order to a consumer that leaves it in the book: bids, then asks, in price-time priority. */
    void forEachResting(final Consumer<EngineOrder> consumer) {
        for (final BookSide side : BookSide.values()) {
            for (PriceLevel level = book.best(side); level != null; level = book.worse(side, level)) {
                for (BookOrder order = level.first(); order != null; order = order.behind()) {
                    consumer.accept((EngineOrder) order);
                }
            }
        }
    }

    /**
     * Numbers the resting orders from 1, as a reader of an older snapshot does. Until public ids become replicated
     * state, they depend on the snapshot from which a node has started.
     */
    void assignPublicIds(final SnapshotBarrier barrier) {
        restoredOrders = 0;
        forEachResting(order -> barrier.preserve(order).priority = ++restoredOrders);
    }

    /** Records a trade price, given in ticks. */
    void traded(final long ticks) {
        lastPrice = price(ticks);
        lowestTraded = Math.min(lowestTraded, ticks);
        highestTraded = Math.max(highestTraded, ticks);
    }

    /** Prefetches this instrument's fields; see {@link Lookahead}. */
    long touch() {
        return tickSize + collarReference + (isRestricted ? 1 : 0) + (triggers == null ? 1 : 0);
    }

    long nextSequence() {
        return ++sequence;
    }

    long ticks(final long price) {
        return tick.divide(price);
    }

    long lots(final long quantity) {
        return lot.divide(quantity);
    }

    long price(final long ticks) {
        return ticks * tickSize;
    }

    long quantity(final long lots) {
        return lots * lotSize;
    }

    long notional(final long ticks, final long lots) {
        return Money.multiply(Money.multiply(ticks, lots), notionalPerTickLot);
    }

    /** Whether an order is below the minimum notional. */
    boolean isTooSmall(final long ticks, final long lots) {
        // The product cannot overflow, because neither factor exceeds 1,000 at that point.
        return ticks < minTickLots && lots < minTickLots && ticks * lots < minTickLots;
    }

    /** Whether more lots can be added without the side's resting and waiting quantity exceeding 63 bits. */
    boolean hasRoomFor(final EngineOrder order, final long moreLots) {
        return hasRoomFor(order.side(), moreLots);
    }

    /** Whether more lots fit on a side without overflowing its total. A decrease always fits. */
    boolean hasRoomFor(final BookSide side, final long moreLots) {
        final long open = Money.add(book.openQuantity(side), triggers.lotsToRest(side));
        return moreLots <= 0 || open != Money.OVERFLOW && moreLots <= lot.maxQuotient - open;
    }

    private void updateRestriction() {
        isRestricted = status != InstrumentStatus.OPEN || collar != 0 || isPurging();
    }
}
