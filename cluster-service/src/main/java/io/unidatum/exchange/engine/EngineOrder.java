package io.unidatum.exchange.engine;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;

/**
 * An order. Its book price is in ticks and its leaves are in lots; everything here is in the protocol's units but
 * {@link #quantityLots}. Pooled: see {@link OrderPool}. The fields here are those that only some orders have, or that
 * are not looked at while it trades.
 */
final class EngineOrder extends TradingOrder implements Timed {
    private static final int BUY_CODE = Side.BUY.value();
    private static final int SELL_CODE = Side.SELL.value();

    /** Trigger price now, in ticks; 0: none. */
    long stopTicks;

    /** Cluster time at which it is due to expire; 0: none. */
    long expireTime;
    /** Most that a market buy may cost, fees included; 0: it is by quantity. */
    long quoteAmount;

    /** Distance of a trailing stop as a price; 0: by rate. */
    long trailingOffset;
    /** Distance of a trailing stop in parts per million; 0: by amount. */
    int trailingRate;
    /** Best last price, in ticks, since the trailing stop was accepted. */
    long trailingPeak;

    /** Null unless it was placed in a list. */
    ListPart list;

    int triggerIndex = NOT_TIMED;
    int trailingIndex = NOT_TIMED;
    EngineOrder nextTriggered;
    EngineOrder previousTriggered;

    private int heapIndex = NOT_TIMED;

    /** Part of the open quantity there that is this order's. */
    long countedLots;

    /** An order of no pool, for calculations and tests. */
    EngineOrder() {
        this(NOT_TIMED);
    }

    EngineOrder(final int number) {
        super(number);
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

    /** Where the order stands; null while it is being executed. */
    OrderPlace place() {
        return isResting() ? OrderPlace.BOOK : waitingPlace;
    }

    boolean has(final int flag) {
        return (flags & flag) != 0;
    }

    /** Whether it is, or becomes once triggered, a market order: it has a protection price, and never rests. */
    boolean isMarket() {
        return !OrderTypes.hasLimitPrice(type);
    }

    /** Whether it is of a type that waits for its trigger first. */
    boolean isConditional() {
        return OrderTypes.isConditional(type);
    }

    /** Whether it is the stop of a pair: the other leg holds and counts for both. */
    boolean isSecondLeg() {
        return linked != null && linked.id < id;
    }

    /** The order that holds the funds for this one: itself, or the first leg of its pair. */
    EngineOrder holder() {
        return isSecondLeg() ? linked : this;
    }

    /** Whether this accepted order waits, or has waited, for the entry of its list. */
    boolean isExit() {
        return list != null && list.type != ListType.OCO && id != list.listId;
    }

    /** The open entry that can still enlarge this exit; null if there is none. */
    EngineOrder openEntry() {
        return list == null ? null : holder().list.entry;
    }

    /** Whether market-maker protection counts and cancels it: a level of a mass quote, or a lone post-only order. */
    boolean isQuote() {
        return has(OrderFlag.MASS_QUOTE | OrderFlag.POST_ONLY)
                && type == OrderType.LIMIT
                && linked == null
                && list == null;
    }

    /** Whether it depends on another open order, or another on it. */
    boolean isTied() {
        return linked != null || list != null && (list.entry != null || list.exit != null);
    }

    /** Whether it would rather be rejected than triggered at once, and the last price has reached this trigger. */
    boolean wouldTriggerAt(final long ticks) {
        return wouldTriggerAt(ticks, instrument.lastPrice / instrument.tickSize);
    }

    /** As above, for another last price in ticks. */
    boolean wouldTriggerAt(final long ticks, final long last) {
        return has(OrderFlag.REJECT_IF_TRIGGERED)
                && isConditional()
                && last != 0
                && (OrderTypes.waitsForRise(type, isBuy()) ? ticks <= last : ticks >= last);
    }

    /** Another price and open quantity for an order that does not rest; all else that the book knows of it stays. */
    void reopen(final long ticks, final long lots) {
        final Prevention prevention = prevention();
        final long display = display();
        final boolean guarded = isGuarded();
        open(side(), ticks, lots, owner());
        prevention(prevention);
        guarded(guarded);
        if (display != 0) {
            iceberg(display);
        }
    }

    /** Forgets what only special orders have. */
    void clearSpecial() {
        special = false;
        flags = 0;
        waitingPlace = null;
        stopTicks = 0;
        expireTime = 0;
        quoteAmount = 0;
        trailingOffset = 0;
        trailingRate = 0;
        trailingPeak = 0;
        linked = null;
        list = null;
    }

    boolean isBuy() {
        return side() == BookSide.BUY;
    }

    /** Its side as a message has it. */
    int sideCode() {
        return isBuy() ? BUY_CODE : SELL_CODE;
    }

    Side protocolSide() {
        return isBuy() ? Side.BUY : Side.SELL;
    }

    Asset heldAsset() {
        return isBuy() ? instrument.quote : instrument.base;
    }

    long protocolPrice() {
        return instrument.price(price());
    }

    long quantity() {
        return instrument.quantity(quantityLots);
    }

    long leavesQuantity() {
        return instrument.quantity(leaves());
    }

    long filledQuantity() {
        return instrument.quantity(quantityLots - leaves());
    }

    long filledNotional() {
        return Money.addSaturating(makerNotional, takerNotional);
    }

    OrderStatus openStatus() {
        return leaves() == quantityLots ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    /** What the order must hold for this open quantity at this price; OVERFLOW if it exceeds 63 bits. */
    long holdFor(final long ticks, final long lots) {
        final long open = instrument.notional(ticks, lots);
        if (open == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final long worstFee = feeWith(open, Math.max(makerRate, takerRate));
        if (!isBuy()) {
            return Money.add(open, worstFee) == Money.OVERFLOW ? Money.OVERFLOW : instrument.quantity(lots);
        }
        final long lifetime = Money.add(Money.add(Money.add(makerNotional, takerNotional), open), worstFee);
        return lifetime == Money.OVERFLOW ? Money.OVERFLOW : open + worstFee - fee;
    }

    /** What a new order needs by itself; OVERFLOW if it exceeds 63 bits. */
    long firstHold() {
        return quoteAmount == 0 ? holdFor(price(), leaves()) : quoteAmount;
    }

    /** What the order must hold as it is now: for its own worst case, or the other leg's if that is more. */
    long worstHold() {
        if (quoteAmount != 0) {
            return leaves() == 0 ? 0 : quoteAmount - makerNotional - takerNotional - fee;
        }
        return holdWith(list == null ? 0 : list.promisedLots);
    }

    /** What the order must hold if its entry can still wake so many more lots of it. */
    long holdWith(final long promised) {
        final long own = needWith(price(), promised);
        return linked == null || isSecondLeg() ? own : Math.max(own, linked.needWith(linked.price(), promised));
    }

    /** What the {@link #holder} of a tied order must hold if this one moves to a price; OVERFLOW beyond 63 bits. */
    long tiedHoldAt(final long ticks) {
        final long promised = list == null ? 0 : holder().list.promisedLots;
        final long own = needWith(ticks, promised);
        if (own == Money.OVERFLOW || holdFor(ticks, leaves()) == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        return linked == null ? own : Math.max(own, linked.needWith(linked.price(), promised));
    }

    /** Takes or releases funds so that the order holds exactly its worst case. */
    void rehold() {
        final long needed = worstHold();
        account.hold(heldAsset(), needed - hold);
        hold(needed);
    }

    private long needWith(final long ticks, final long promisedLots) {
        final long lots = (has(OrderFlag.PENDING) ? 0 : leaves()) + promisedLots;
        return isBuy() ? holdFor(ticks, lots) : instrument.quantity(lots);
    }

    /**
     * What the order still holds after a fill. A buy's worst case only shrinks by it. A sell holds its base whatever
     * its proceeds: better prices than its own may bring them beyond what {@link #holdFor} lets in.
     */
    long holdAfterFill() {
        if (quoteAmount != 0) {
            return worstHold();
        }
        return isBuy() ? holdFor(price(), leaves()) : leavesQuantity();
    }

    /** Adds a fill's notional and returns the fee that the fill costs. */
    long addFill(final long notional, final boolean asMaker) {
        if (asMaker) {
            makerNotional = Money.addSaturating(makerNotional, notional);
        } else {
            takerNotional = Money.addSaturating(takerNotional, notional);
        }
        final long total = feeWith(0, 0);
        final long delta = total - fee;
        fee = total;
        return delta;
    }

    /** Adds the rebate that a fill earns it as a maker, which is never more than the taker pays, and returns it. */
    long addRebate(final long notional, final long takerFee) {
        final long earned = Math.min(Money.share(notional, -makerRate), takerFee);
        feeCredit = feeCredit < 0 ? feeCredit + earned : Money.addSaturating(feeCredit, earned);
        return earned;
    }

    /** Sets the rates of its future fills. What it has paid so far stays, and setting the old rates undoes it. */
    void changeRates(final int newMakerRate, final int newTakerRate) {
        final long paid = netFee();
        makerRate = newMakerRate;
        takerRate = newTakerRate;
        fee = feeWith(0, 0);
        feeCredit = fee - paid;
    }

    /** The fee on its fills so far and a further amount, rebates apart. */
    long feeWith(final long more, final int rate) {
        return Money.fee(makerNotional, Math.max(makerRate, 0), takerNotional, takerRate, more, rate);
    }

    /** What it has cost so far, less its rebates. */
    long netFee() {
        return fee - feeCredit;
    }
}
