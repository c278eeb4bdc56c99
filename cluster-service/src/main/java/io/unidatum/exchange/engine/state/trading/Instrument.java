package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookPools;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.IndexedBook;
import io.unidatum.exchange.book.IndexedListener;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Divisor;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.ProgressCounter;
import io.unidatum.exchange.engine.base.Sides;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.base.Timed;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;

/** An instrument and its book. The book counts prices in ticks and quantities in lots. */
public final class Instrument implements Timed {
    public final long id;
    /** A dense index that is local to this process and not part of the replicated state. */
    public final int slot;

    public final Asset base;
    public final Asset quote;

    /** The assets' slots, which every order needs. Reading them from the assets would take further cache lines. */
    public final int baseSlot;

    public final int quoteSlot;
    private long tickSize;
    private long lotSize;
    private Divisor tick;
    private Divisor lot;
    /** The instrument's symbol, zero padded to 20 characters. */
    public final DirectBuffer symbol;

    private long notionalPerTickLot;

    /** The minimum order notional, expressed as ticks times lots. */
    private long minTickLots;

    public final IndexedBook book;
    private long sequence;
    private long lastPrice;
    private long referencePrice;
    private boolean isReferenceTracked;
    private final ReferencePrices references;
    private long maxOrderQuantity;
    private int protectionBand;
    private int collar;
    private long haltDurationNs;
    private long auctionDurationNs;
    private InstrumentStatus status = InstrumentStatus.OPEN;
    private InstrumentStatus publishedStatus = InstrumentStatus.OPEN;
    private boolean isRestricted;

    /** The collar's reference price, and the number of the command for which it was captured. */
    private long collarReference;

    private long collarCommand;

    public final TriggerBook triggers;
    public final Expiries expiries;
    private long lowestTraded = Long.MAX_VALUE;
    private long highestTraded;
    private boolean inCascade;
    private Instrument nextInCascade;
    private final OrderRecords orders;
    private Purge purge;
    private boolean isClosedByPurge;
    private long restoredOrders;
    private int heapIndex = NOT_TIMED;
    private long minNotional;

    public final Lifecycle lifecycle = new Lifecycle();

    Instrument(
            final InstrumentTerms terms,
            final int slot,
            final OrderRecords orders,
            final IndexedListener listener,
            final BookPools pools,
            final ReferencePrices references) {
        this.slot = slot;
        this.references = references;
        id = terms.id();
        base = terms.base();
        quote = terms.quote();
        baseSlot = base.slot;
        quoteSlot = quote.slot;
        terms(terms.tickSize(), terms.lotSize(), ProtocolLimits.MIN_NOTIONAL);
        maxOrderQuantity = terms.maxOrderQuantity();
        protectionBand = terms.protectionBand();
        symbol = terms.symbol();
        this.orders = orders;

        book = new IndexedBook(orders, listener, pools);
        triggers = new TriggerBook(orders);
        expiries = new Expiries(orders);
    }

    public long tickSize() {
        return tickSize;
    }

    public long lotSize() {
        return lotSize;
    }

    public Divisor tick() {
        return tick;
    }

    public Divisor lot() {
        return lot;
    }

    /**
     * The notional of one lot at a price of one tick, in base units of the quote asset. An order's exact notional is
     * its ticks times its lots times this value.
     */
    public long notionalPerTickLot() {
        return notionalPerTickLot;
    }

    /** The smallest value of a new order, in base units of the quote asset. */
    public long minNotional() {
        return minNotional;
    }

    public void minNotional(final long value) {
        minNotional = value;
        minTickLots = 1 + (value - 1) / notionalPerTickLot;
    }

    /** Sets the terms. Open orders are counted in ticks and lots, so only {@code OrderConversion} may change those. */
    public void terms(final long newTickSize, final long newLotSize, final long newMinNotional) {
        tickSize = newTickSize;
        lotSize = newLotSize;
        tick = new Divisor(newTickSize);
        lot = new Divisor(newLotSize);
        notionalPerTickLot = Money.notionalPerTickLot(newTickSize, newLotSize);
        minNotional(newMinNotional);
    }

    public long sequence() {
        return sequence;
    }

    /** The last trade price; 0 if the instrument has never traded. After a change of tick, it may lie between two. */
    public long lastPrice() {
        return lastPrice;
    }

    /** The price around which market orders may trade, see {@link ReferencePrices}; 0 before the first trade. */
    public long referencePrice() {
        return referencePrice;
    }

    public void referencePrice(final long price) {
        referencePrice = price;
    }

    void isReferenceTracked(final boolean value) {
        isReferenceTracked = value;
    }

    public long maxOrderQuantity() {
        return maxOrderQuantity;
    }

    /** The price protection band of market orders, in parts per million. */
    public int protectionBand() {
        return protectionBand;
    }

    /** The price collar in parts per million of the last price; 0 if there is none. */
    public int collar() {
        return collar;
    }

    /** The duration of a halt caused by the collar; 0 means until an operator ends it. */
    public long haltDurationNs() {
        return haltDurationNs;
    }

    /** The duration of the auction after a timed halt; 0 if there is none. */
    public long auctionDurationNs() {
        return auctionDurationNs;
    }

    public InstrumentStatus status() {
        return status;
    }

    /** The status that the journal's readers were last told; see {@code MarketStatus}. */
    public InstrumentStatus publishedStatus() {
        return publishedStatus;
    }

    public void publishedStatus(final InstrumentStatus value) {
        publishedStatus = value;
    }

    /** Whether the instrument is not OPEN, has a price collar or is closed. If not, orders skip those checks. */
    public boolean isRestricted() {
        return isRestricted;
    }

    /** Lowest and highest price of the current execution, in ticks; the highest is 0 if it has not traded. */
    public long lowestTraded() {
        return lowestTraded;
    }

    public long highestTraded() {
        return highestTraded;
    }

    /** Whether this instrument is queued to have its triggered orders executed; see {@code TriggerCascade}. */
    public boolean inCascade() {
        return inCascade;
    }

    public void inCascade(final boolean value) {
        inCascade = value;
    }

    public Instrument nextInCascade() {
        return nextInCascade;
    }

    public void nextInCascade(final Instrument value) {
        nextInCascade = value;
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

    public void status(final InstrumentStatus newStatus) {
        status = newStatus;
        updateRestriction();
    }

    /** Whether a {@link Purge} is in progress during which the instrument accepts no orders and does not trade. */
    public boolean isClosedByPurge() {
        return isClosedByPurge;
    }

    /** The purge in progress, or null. */
    public Purge purge() {
        return purge;
    }

    /** Called only by {@link Purges}. */
    void purge(final Purge newPurge, final boolean closes) {
        purge = newPurge;
        isClosedByPurge = closes;
        updateRestriction();
    }

    /** Sets the configurable rules. The quantity is in protocol units; band and collar are in parts per million. */
    public void rules(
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
    public void rest(final int order) {
        onQueued(order);
        book.rest(order, orders.sideOrdinal(order), orders.price(order));
    }

    /** Notes that the instrument's next event puts an order at the back of its price level. */
    public void onQueued(final int order) {
        orders.priority(order, sequence + 1);
    }

    /**
     * Puts an order from a snapshot at the back of its price level.
     *
     * @param publicId 0 if the snapshot has none. A counter then gives the order its priority, which stays below that
     *     of later orders because orders cannot outnumber the past events.
     */
    public void restore(final int order, final long publicId) {
        book.rest(order, orders.sideOrdinal(order), orders.price(order));
        orders.priority(order, publicId == 0 ? ++restoredOrders : publicId);
    }

    /** Passes each resting order to a consumer that leaves it in the book: bids, then asks, in price-time priority. */
    public void forEachResting(final IntConsumer consumer) {
        for (final BookSide side : BookSide.values()) {
            for (PriceLevel level = book.best(side); level != null; level = book.worse(side, level)) {
                for (int order = level.firstIndex(); order != NO_ORDER; order = orders.next(order)) {
                    consumer.accept(order);
                }
            }
        }
    }

    /**
     * Numbers the resting orders from 1, as a reader of an older snapshot does. Until public ids become replicated
     * state, they depend on the snapshot from which a node has started.
     */
    public void assignPublicIds(final SnapshotBarrier barrier, final ProgressCounter progress) {
        restoredOrders = 0;
        forEachResting(order -> {
            orders.priority(barrier.preserveOrder(order), ++restoredOrders);
            progress.step();
        });
    }

    /** Records a trade price, given in ticks. */
    public void traded(final long ticks) {
        lastPrice = price(ticks);
        if (referencePrice == 0) {
            referencePrice = lastPrice;
        }
        lowestTraded = Math.min(lowestTraded, ticks);
        highestTraded = Math.max(highestTraded, ticks);
    }

    /** Ends an execution, once its range of prices has been used. */
    public void forgetTraded() {
        lowestTraded = Long.MAX_VALUE;
        highestTraded = 0;
    }

    /** Prefetches this object, by fields that lie in different cache lines. */
    public long touch() {
        return tickSize + lastPrice + highestTraded + baseSlot + (purge == null ? 0 : 1);
    }

    /** Prefetches the parts that every new order reads. */
    public long touchParts() {
        return tick.maxQuotient
                + lot.maxQuotient
                + triggers.lotsToRest(0)
                + book.openQuantity(0)
                + book.openQuantity(1);
    }

    /** Returns the collar's reference price, which is the last price when a command first asks for it. */
    public long collarReference(final long commandNumber) {
        if (collarCommand != commandNumber) {
            collarCommand = commandNumber;
            collarReference = lastPrice;
        }
        return collarReference;
    }

    /** Sets the sequence of the last event and the last price from a snapshot. */
    public void restoreHistory(final long lastSequence, final long price) {
        sequence = lastSequence;
        lastPrice = price;
    }

    /** The asset that orders of a side hold, by the ordinal of their {@link BookSide}. */
    public Asset heldAsset(final int sideOrdinal) {
        return sideOrdinal == BookSide.BUY.ordinal() ? quote : base;
    }

    /** The slot of the {@link #heldAsset}. */
    public int heldSlot(final int sideOrdinal) {
        return (int) Sides.choose(sideOrdinal, quoteSlot, baseSlot);
    }

    /** Numbers an event. Every change of the book, the last price or the status has one. */
    public long nextSequence() {
        if (!isReferenceTracked) {
            references.track(this);
        }
        return ++sequence;
    }

    public long ticks(final long price) {
        return tick.divide(price);
    }

    public long lots(final long quantity) {
        return lot.divide(quantity);
    }

    public long price(final long ticks) {
        return ticks * tickSize;
    }

    public long quantity(final long lots) {
        return lots * lotSize;
    }

    public long notional(final long ticks, final long lots) {
        return Money.multiply(Money.multiply(ticks, lots), notionalPerTickLot);
    }

    /** Whether an order is below the minimum notional. */
    public boolean isTooSmall(final long ticks, final long lots) {
        return ticks < minTickLots && lots < minTickLots && isBelowMinimum(Money.multiply(ticks, lots));
    }

    /** The lots that rest on a side or may come to rest there, or OVERFLOW. */
    public long lotsOnSide(final int sideOrdinal) {
        return Money.add(book.openQuantity(sideOrdinal), triggers.lotsToRest(sideOrdinal));
    }

    /** Whether more lots fit on a side without its quantity exceeding 63 bits. A decrease always fits. */
    public boolean hasRoomFor(final int sideOrdinal, final long moreLots) {
        final long open = lotsOnSide(sideOrdinal);
        return moreLots <= 0 || open != Money.OVERFLOW && moreLots <= lot.maxQuotient - open;
    }

    /** Whether a side would be at most half full with more lots. If not, {@code SideCapacity} decides. */
    public boolean hasAmpleRoomFor(final int sideOrdinal, final long moreLots) {
        final long open = lotsOnSide(sideOrdinal);
        return open != Money.OVERFLOW && moreLots <= (lot.maxQuotient >> 1) - open;
    }

    private boolean isBelowMinimum(final long tickLots) {
        return tickLots != Money.OVERFLOW && tickLots < minTickLots;
    }

    private void updateRestriction() {
        isRestricted = status != InstrumentStatus.OPEN || collar != 0 || isClosedByPurge;
    }
}
