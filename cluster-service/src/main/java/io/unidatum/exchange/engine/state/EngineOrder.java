package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;

/**
 * A pooled order; see {@link OrderPool}. The book price is in ticks and the leaves quantity in lots. Other values are
 * in protocol units unless their name or comment states otherwise. This class holds the fields that only filled or
 * special orders use; see {@link TradingOrder}.
 */
public final class EngineOrder extends AcceptedOrder implements Timed {
    private static final int BUY_CODE = Side.BUY.value();
    private static final int SELL_CODE = Side.SELL.value();
    private static final int LIMIT_CODE = OrderType.LIMIT.value();

    /** The notional filled as maker and as taker. Code that sets these must also set {@link #hasFills}. */
    public long makerNotional;

    public long takerNotional;
    /** The fee on all fills at the current rates. The amount actually charged is this minus {@link #feeCredit}. */
    private long fee;
    /**
     * Rebates earned, plus an adjustment for fills charged at earlier rates, which is negative if those were higher.
     */
    private long feeCredit;

    /** The current trigger price in ticks; 0 if there is none. */
    public long stopTicks;

    /** The cluster time at which the order expires; 0 if it does not. */
    public long expireTime;
    /** The maximum cost of a market buy, including fees; 0 if the order is sized by quantity. */
    public long quoteAmount;

    /** The trailing distance as a price offset; 0 if it is given as a rate. */
    public long trailingOffset;
    /** The trailing distance in parts per million; 0 if it is given as an offset. */
    public int trailingRate;
    /** The most favourable trade price, in ticks, since the trailing stop was accepted. */
    public long trailingPeak;

    /** The order's list membership; null unless it was placed in an order list. */
    public ListPart list;

    int triggerIndex = NOT_TIMED;
    public int trailingIndex = NOT_TIMED;
    EngineOrder nextTriggered;
    EngineOrder previousTriggered;

    private int heapIndex = NOT_TIMED;

    /** This order's contribution to the open quantity of its {@link AccountPosition}. */
    public long countedLots;

    /** Creates an unpooled order, for calculations and tests. */
    public EngineOrder() {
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

    /** Returns the order's current location, or null while it is being executed. */
    public OrderPlace place() {
        return isResting() ? OrderPlace.BOOK : waitingPlace;
    }

    public boolean has(final int flag) {
        return (flags & flag) != 0;
    }

    /**
     * Whether this is a market order, or becomes one when triggered. Such an order has a protection price and never
     * rests.
     */
    public boolean isMarket() {
        return !isLimit() && !OrderTypes.hasLimitPrice(type());
    }

    /** Whether the order's type has a trigger. */
    public boolean isConditional() {
        return !isLimit() && OrderTypes.isConditional(type());
    }

    /** Whether the order's type is LIMIT, as that of most orders is. */
    public boolean isLimit() {
        return typeCode == LIMIT_CODE;
    }

    /** Whether this is the stop leg of an OCO pair. The first leg carries the hold and open quantity for both. */
    public boolean isSecondLeg() {
        return linked != null && linked.id < id;
    }

    /** The order that holds the funds for this one: itself, or the first leg of its pair. */
    public EngineOrder holder() {
        return isSecondLeg() ? linked : this;
    }

    /** Whether this accepted order waits, or has waited, for the entry of its list. */
    public boolean isExit() {
        return list != null && list.type != ListType.OCO && id != list.listId;
    }

    /** The open entry that can still enlarge this exit; null if there is none. */
    public EngineOrder openEntry() {
        return !special || list == null ? null : holder().list.entry;
    }

    /**
     * Whether market-maker protection applies to this order. It applies to the orders of a mass quote and to standalone
     * post-only orders.
     */
    public boolean isQuote() {
        return has(OrderFlag.MASS_QUOTE | OrderFlag.POST_ONLY) && isLimit() && linked == null && list == null;
    }

    /** Whether this order is linked to another open order, as an OCO leg, an entry or an exit. */
    public boolean isTied() {
        return linked != null || special && list != null && (list.entry != null || list.exit != null);
    }

    /** Whether the order has the reject-if-triggered flag and the last price has already reached this trigger. */
    public boolean wouldTriggerAt(final long ticks) {
        return wouldTriggerAt(ticks, instrument.ticks(instrument.lastPrice));
    }

    /**
     * Whether the order has the reject-if-triggered flag and the given last price has reached the given trigger price.
     * Both prices are in ticks.
     */
    public boolean wouldTriggerAt(final long ticks, final long last) {
        return has(OrderFlag.REJECT_IF_TRIGGERED)
                && isConditional()
                && last != 0
                && (OrderTypes.waitsForRise(type(), isBuy()) ? ticks <= last : ticks >= last);
    }

    /** Changes the price and open quantity of an order that is not resting, keeping its other book attributes. */
    public void reopen(final long ticks, final long lots) {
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

    /** Resets the fields that plain orders do not use. */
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

    public boolean isBuy() {
        return side() == BookSide.BUY;
    }

    /** The order's side as encoded in messages. */
    public int sideCode() {
        return isBuy() ? BUY_CODE : SELL_CODE;
    }

    public Side protocolSide() {
        return isBuy() ? Side.BUY : Side.SELL;
    }

    public Asset heldAsset() {
        return isBuy() ? instrument.quote : instrument.base;
    }

    public long protocolPrice() {
        return instrument.price(price());
    }

    public long quantity() {
        return instrument.quantity(quantityLots);
    }

    public long leavesQuantity() {
        return instrument.quantity(leaves());
    }

    long filledQuantity() {
        return instrument.quantity(quantityLots - leaves());
    }

    long filledNotional() {
        return hasFills ? Money.addSaturating(makerNotional, takerNotional) : 0;
    }

    public OrderStatus openStatus() {
        return leaves() == quantityLots ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    /** Returns the hold required for a price and open quantity, or OVERFLOW if it exceeds 63 bits. */
    public long holdFor(final long ticks, final long lots) {
        final long open = instrument.notional(ticks, lots);
        if (open == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final long worstFee = feeWith(open, Math.max(makerRate, takerRate));
        final long worstCost = Money.add(open, worstFee);
        if (!isBuy()) {
            return worstCost == Money.OVERFLOW ? Money.OVERFLOW : instrument.quantity(lots);
        }

        if (!hasFills) {
            return worstCost;
        }
        final long lifetime = Money.add(Money.add(makerNotional, takerNotional), worstCost);
        return lifetime == Money.OVERFLOW ? Money.OVERFLOW : worstCost - fee;
    }

    /** Returns a new order's initial hold, ignoring linked orders, or OVERFLOW if it exceeds 63 bits. */
    public long firstHold() {
        return isByAmount() ? quoteAmount : holdFor(price(), leaves());
    }

    /** Whether the order is sized by a quote amount instead of a quantity. */
    public boolean isByAmount() {
        return special && quoteAmount != 0;
    }

    /** Returns the hold currently required: the larger of this order's worst case and that of its other leg. */
    public long worstHold() {
        if (isByAmount()) {
            return leaves() == 0 ? 0 : quoteAmount - makerNotional - takerNotional - fee;
        }
        return holdWith(list == null ? 0 : list.promisedLots);
    }

    /** Returns the hold required if the order's entry can still activate the given number of additional lots. */
    public long holdWith(final long promised) {
        final long own = needWith(price(), promised);
        return linked == null || isSecondLeg() ? own : Math.max(own, linked.needWith(linked.price(), promised));
    }

    /** Returns the hold that the {@link #holder} would need if this tied order moved to a new price, or OVERFLOW. */
    public long tiedHoldAt(final long ticks) {
        final long promised = list == null ? 0 : holder().list.promisedLots;
        final long own = needWith(ticks, promised);
        if (own == Money.OVERFLOW || holdFor(ticks, leaves()) == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        return linked == null ? own : Math.max(own, linked.needWith(linked.price(), promised));
    }

    /** Holds or releases funds so that the order's hold equals its worst-case cost. */
    public void rehold() {
        final long needed = worstHold();
        account.hold(heldAsset(), needed - hold);
        hold(needed);
    }

    private long needWith(final long ticks, final long promisedLots) {
        final long lots = (has(OrderFlag.PENDING) ? 0 : leaves()) + promisedLots;
        return isBuy() ? holdFor(ticks, lots) : instrument.quantity(lots);
    }

    /**
     * Returns the remaining hold after a fill. A fill can only reduce a buy's worst case. A sell holds just its open
     * base quantity, and bypasses {@link #holdFor} because price improvement could make its overflow check fail.
     */
    public long holdAfterFill() {
        if (isByAmount()) {
            return worstHold();
        }
        return isBuy() ? holdFor(price(), leaves()) : leavesQuantity();
    }

    /** Adds a fill's notional and returns the fee that the fill costs. */
    public long addFill(final long notional, final boolean asMaker) {
        hasFills = true;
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

    /** Credits and returns the maker rebate for a fill, capped at the taker's fee. */
    public long addRebate(final long notional, final long takerFee) {
        final long earned = Math.min(Money.share(notional, -makerRate), takerFee);
        feeCredit = feeCredit < 0 ? feeCredit + earned : Money.addSaturating(feeCredit, earned);
        return earned;
    }

    /**
     * Sets the rates for future fills without changing the net fee paid so far. Reversible by setting the old rates.
     */
    public void changeRates(final int newMakerRate, final int newTakerRate) {
        final long paid = netFee();
        makerRate = newMakerRate;
        takerRate = newTakerRate;
        fee = feeWith(0, 0);
        feeCredit = fee - paid;
    }

    /** Returns the fee on the fills so far plus an additional notional, excluding rebates. */
    long feeWith(final long more, final int rate) {
        return hasFills
                ? Money.fee(makerNotional, Math.max(makerRate, 0), takerNotional, takerRate, more, rate)
                : Money.fee(more, rate);
    }

    /** The fees paid so far, net of rebates. */
    public long netFee() {
        return hasFills ? fee - feeCredit : 0;
    }

    /** Sets the notionals and the net fee of all fills so far. The rates must already be set. */
    public void fills(final long made, final long taken, final long paid) {
        hasFills = (made | taken | paid) != 0;
        makerNotional = made;
        takerNotional = taken;
        fee = feeWith(0, 0);
        feeCredit = fee - paid;
    }
}
