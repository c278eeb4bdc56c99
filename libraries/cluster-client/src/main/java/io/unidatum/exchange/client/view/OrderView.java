package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.ExitOptions;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An open or closed order. Mutable while open; read it only on the view's thread. */
public final class OrderView {
    private final long orderId;
    private final long account;
    private final int instrumentId;
    private final Side side;
    private final OrderType orderType;
    private final TimeInForce timeInForce;
    private final String clientOrderId;
    private final long acceptedTime;
    private final List<FillView> fills = new ArrayList<>(0);
    private long price;
    private long quantity;
    private long leaves;
    private long displayed;
    private long filledQuantity;
    private long filledNotional;
    private long fee;
    private OrderStatus status = OrderStatus.NEW;
    private CancelReason cancelReason = CancelReason.NULL_VAL;
    private SelfTradePrevention selfTradePrevention = SelfTradePrevention.CANCEL_NEWEST;
    private boolean postOnly;
    private boolean reduceOnly;
    private boolean massQuote;
    private boolean rejectIfTriggered;
    private ExitOptions exitOptions = ExitOptions.NONE;
    private SpecialTerms specialTerms = SpecialTerms.NONE;
    private boolean waiting;
    private boolean pending;
    private long chargedKey;
    private long wokenSequence;
    private long triggeredTime;
    private long updatedTime;
    private long lastSequence;

    OrderView(
            final long orderId,
            final long account,
            final int instrumentId,
            final Side side,
            final OrderType orderType,
            final TimeInForce timeInForce,
            final String clientOrderId,
            final long acceptedTime,
            final long acceptedSequence) {
        this.orderId = orderId;
        this.account = account;
        this.instrumentId = instrumentId;
        this.side = side;
        this.orderType = orderType;
        this.timeInForce = timeInForce;
        this.clientOrderId = clientOrderId;
        this.acceptedTime = acceptedTime;
        this.updatedTime = acceptedTime;
        this.lastSequence = acceptedSequence;
        this.waiting = OrderTypes.isConditional(orderType);
    }

    public long orderId() {
        return orderId;
    }

    public long account() {
        return account;
    }

    public int instrumentId() {
        return instrumentId;
    }

    public Side side() {
        return side;
    }

    public OrderType orderType() {
        return orderType;
    }

    public TimeInForce timeInForce() {
        return timeInForce;
    }

    /** The client's own id for the order; empty if none was given. */
    public String clientOrderId() {
        return clientOrderId;
    }

    /** The cluster time, in ns, at which the order was accepted. */
    public long acceptedTime() {
        return acceptedTime;
    }

    /**
     * The order's limit price, or the protection price if it is a market order or becomes one once triggered.
     *
     * @return 10<sup>-8</sup> quote per base.
     */
    public long price() {
        return price;
    }

    /** The total quantity, in units of 10<sup>-8</sup> base. */
    public long quantity() {
        return quantity;
    }

    /** The quantity that is still open, in units of 10<sup>-8</sup> base; 0 once the order is closed. */
    public long leaves() {
        return leaves;
    }

    /** The quantity that the book shows, in units of 10<sup>-8</sup> base; 0 if the order does not rest. */
    public long displayed() {
        return displayed;
    }

    /** The quantity filled so far, in units of 10<sup>-8</sup> base. */
    public long filledQuantity() {
        return filledQuantity;
    }

    /** The sum of the notionals of the order's fills, in units of 10<sup>-8</sup> quote. */
    public long filledNotional() {
        return filledNotional;
    }

    /** The fees charged so far less rebates, in units of 10<sup>-8</sup> quote. */
    public long fee() {
        return fee;
    }

    public OrderStatus status() {
        return status;
    }

    /** The cancel reason; NULL_VAL if the order was not cancelled. */
    public CancelReason cancelReason() {
        return cancelReason;
    }

    public SelfTradePrevention selfTradePrevention() {
        return selfTradePrevention;
    }

    /** Whether the order never takes liquidity. */
    public boolean postOnly() {
        return postOnly;
    }

    /** Whether the order can only make the position smaller. */
    public boolean reduceOnly() {
        return reduceOnly;
    }

    public ExitOptions exitOptions() {
        return exitOptions;
    }

    public boolean massQuote() {
        return massQuote;
    }

    /** The stop price, display quantity and the like; {@link SpecialTerms#NONE} if there are none. */
    public SpecialTerms specialTerms() {
        return specialTerms;
    }

    /** Whether the order still waits for its trigger; stays true if the order is closed before the trigger fires. */
    public boolean isWaiting() {
        return waiting;
    }

    /**
     * Whether the order still waits for its list's entry order to fill; stays true if the order is closed before that.
     */
    public boolean isPending() {
        return pending;
    }

    /** Whether the order's last event activated it from the pending state. */
    public boolean wasJustActivated() {
        return wokenSequence != 0 && wokenSequence == lastSequence;
    }

    /** Whether the order, or an amendment to it, is rejected if it would trigger immediately. */
    public boolean rejectIfTriggered() {
        return rejectIfTriggered;
    }

    /** The cluster time, in ns, at which the trigger fired; 0 if it has not, or had already fired in a state image. */
    public long triggeredTime() {
        return triggeredTime;
    }

    /** The cluster time, in ns, at which the order last changed. */
    public long updatedTime() {
        return updatedTime;
    }

    /** The global sequence of the event that last changed the order; the state image's if it has not changed since. */
    public long lastSequence() {
        return lastSequence;
    }

    /**
     * Returns the fills that the view observed or {@linkplain ExchangeView#restore backfilled}, oldest first, up to the
     * per-order limit.
     *
     * @return an unmodifiable view of the list.
     */
    public List<FillView> fills() {
        return Collections.unmodifiableList(fills);
    }

    /** The API key whose spending limit the order counts against; 0 if there is none, or that is not known. */
    public long chargedKey() {
        return chargedKey;
    }

    /** Whether the order can still trade. */
    public boolean isOpen() {
        return status == OrderStatus.NEW || status == OrderStatus.PARTIALLY_FILLED;
    }

    void terms(final long newPrice, final long newQuantity, final long newLeaves) {
        this.price = newPrice;
        this.quantity = newQuantity;
        this.leaves = newLeaves;
    }

    void chargedKey(final long key) {
        chargedKey = key;
    }

    void displayed(final long newDisplayed) {
        this.displayed = newDisplayed;
    }

    void flags(final SelfTradePrevention prevention, final OrderFlagsDecoder flags) {
        this.selfTradePrevention =
                prevention == SelfTradePrevention.NULL_VAL ? SelfTradePrevention.CANCEL_NEWEST : prevention;
        this.postOnly = flags.postOnly();
        this.reduceOnly = flags.reduceOnly();
        this.massQuote = flags.massQuote();
        this.rejectIfTriggered = flags.rejectIfTriggered();
        this.pending = flags.pending();
        this.exitOptions = ExitOptions.of(flags.getRaw());
    }

    void wake(final long sequence) {
        pending = false;
        wokenSequence = sequence;
    }

    void specialTerms(final SpecialTerms newTerms) {
        this.specialTerms = newTerms;
    }

    void stopPrice(final long newStopPrice) {
        this.specialTerms = specialTerms.withStopPrice(newStopPrice);
    }

    void trigger(final long atStopPrice, final long newPrice, final long time) {
        stopPrice(atStopPrice);
        this.price = newPrice;
        this.waiting = false;
        this.triggeredTime = time;
    }

    void triggeredBefore() {
        this.waiting = false;
    }

    void filledBefore(final long filled, final long notional, final long charged) {
        this.filledQuantity = filled;
        this.filledNotional = notional;
        this.fee = charged;
        this.status = filled == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    void restore(final OrderBackfill past, final long imageSequence, final int maxFills) {
        if (lastSequence == imageSequence && past.lastSequence() <= imageSequence) {
            touched(past.updatedTime(), past.lastSequence());
        }
        if (triggeredTime == 0 && !waiting) {
            triggeredTime = past.triggeredTime();
        }
        if (fills.isEmpty() || fills.get(0).sequence() > imageSequence) {
            final List<FillView> later = List.copyOf(fills);
            fills.clear();
            past.fills().stream()
                    .filter(fill -> fill.sequence() <= imageSequence)
                    .forEach(fills::add);
            fills.addAll(later);
            if (fills.size() > maxFills) {
                fills.subList(maxFills, fills.size()).clear();
            }
        }
    }

    void fill(final FillView fill, final long newLeaves, final int maxFills) {
        filledQuantity += fill.quantity();
        filledNotional += fill.notional();
        fee += fill.fee();
        leaves = newLeaves;
        status = newLeaves == 0 ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
        if (fills.size() < maxFills) {
            fills.add(fill);
        }
    }

    void cancel(final OrderStatus finalStatus, final CancelReason reason) {
        this.leaves = 0;
        this.status = finalStatus;
        this.cancelReason = reason;
    }

    void touched(final long time, final long sequence) {
        this.updatedTime = time;
        this.lastSequence = sequence;
    }
}
