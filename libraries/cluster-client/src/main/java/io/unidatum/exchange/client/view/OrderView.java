package io.unidatum.exchange.client.view;

import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.Arrays;
import java.util.List;

/**
 * An open or closed order. Mutable while open; read it only on the view's thread.
 *
 * <p>A gateway holds millions of these. Enums are therefore stored as their one-byte wire values, rare terms are
 * allocated on demand, and the collections that contain an order link it directly.
 */
public final class OrderView extends RestingOrder {
    OrderView previousInAccount;
    OrderView nextInAccount;
    OrderView nextWithSameHash;
    /** Null unless the order is closed or has cached fills. */
    OrderCacheEntry history;

    private final long orderId;
    private final long account;
    private final int instrumentId;
    private final byte side;
    private final byte orderType;
    private final byte timeInForce;
    private final String clientOrderId;
    private final long acceptedTime;
    private long quantity;
    private long leaves;
    private long filledQuantity;
    private long filledNotional;
    private long fee;
    private byte status = (byte) OrderStatus.NEW.value();
    private byte cancelReason = (byte) CancelReason.NULL_VAL.value();
    private byte selfTradePrevention;
    private short flags;
    private boolean waiting;
    private boolean pending;
    private long updatedTime;
    private long lastSequence;
    private Extras extras = Extras.NONE;

    /** Additional state for orders other than plain limit and market orders. */
    private static final class Extras {
        /** Shared by all plain orders, and never modified. */
        private static final Extras NONE = new Extras();

        private OrderSpec specialTerms = OrderSpec.NONE;
        private String[] evictedLegIds;
        private long chargedKey;
        private long wokenSequence;
        private long triggeredTime;
    }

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
        this.side = (byte) side.value();
        this.orderType = (byte) orderType.value();
        this.timeInForce = (byte) timeInForce.value();
        // Share the empty string, because the decoder allocates a new one for each absent id.
        this.clientOrderId = clientOrderId.isEmpty() ? "" : clientOrderId;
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
        return Side.get(unsigned(side));
    }

    public OrderType orderType() {
        return OrderType.get(unsigned(orderType));
    }

    public TimeInForce timeInForce() {
        return TimeInForce.get(unsigned(timeInForce));
    }

    /** The client's own id for the order; empty if none was given. */
    public String clientOrderId() {
        return clientOrderId;
    }

    /** The cluster time, in ns, at which the order was accepted. */
    public long acceptedTime() {
        return acceptedTime;
    }

    /** The total quantity, in units of 10<sup>-8</sup> base. */
    public long quantity() {
        return quantity;
    }

    /** The quantity that is still open, in units of 10<sup>-8</sup> base; 0 once the order is closed. */
    public long leaves() {
        return leaves;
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
        return OrderStatus.get(unsigned(status));
    }

    /** The cancel reason; NULL_VAL if the order was not cancelled. */
    public CancelReason cancelReason() {
        return CancelReason.get(unsigned(cancelReason));
    }

    public SelfTradePrevention selfTradePrevention() {
        return SelfTradePrevention.get(unsigned(selfTradePrevention));
    }

    /** Whether the order never takes liquidity. */
    public boolean postOnly() {
        return OrderFlagsDecoder.postOnly(flags);
    }

    /** Whether the order can only make the position smaller. */
    public boolean reduceOnly() {
        return OrderFlagsDecoder.reduceOnly(flags);
    }

    public boolean persistent() {
        return OrderFlagsDecoder.persistent(flags);
    }

    public boolean shrinks() {
        return OrderFlagsDecoder.shrinks(flags);
    }

    public boolean keepOnDisconnect() {
        return OrderFlagsDecoder.keepOnDisconnect(flags);
    }

    public boolean massQuote() {
        return OrderFlagsDecoder.massQuote(flags);
    }

    /** Returns a copy of the order's present terms. */
    public OrderSpec spec() {
        return specialTerms().toBuilder()
                .instrumentId(instrumentId)
                .side(side())
                .type(orderType())
                .timeInForce(timeInForce())
                .prevention(selfTradePrevention())
                .flags(flags)
                .price(price())
                .quantity(quantity)
                .clientOrderId(clientOrderId)
                .build();
    }

    /** Returns a copy of the order's present state. */
    public OrderState state() {
        return OrderState.builder()
                .status(status())
                .cancelReason(cancelReason())
                .leaves(leaves)
                .filledQuantity(filledQuantity)
                .filledNotional(filledNotional)
                .fee(fee)
                .waiting(waiting)
                .triggeredNs(triggeredTime())
                .pending(pending)
                .sequence(lastSequence)
                .updatedNs(updatedTime)
                .build();
    }

    /**
     * Returns, without allocating, only the terms that have no accessor here, such as the stop price. All others are
     * unset in the result; {@link #spec()} has both kinds.
     */
    public OrderSpec specialTerms() {
        return extras.specialTerms;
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
        return extras.wokenSequence != 0 && extras.wokenSequence == lastSequence;
    }

    /** Whether the order, or an amendment to it, is rejected if it would trigger immediately. */
    public boolean rejectIfTriggered() {
        return OrderFlagsDecoder.rejectIfTriggered(flags);
    }

    /** The cluster time, in ns, at which the trigger fired; 0 if it has not, or had already fired in a state image. */
    public long triggeredTime() {
        return extras.triggeredTime;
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
     * per-order limit. Fills that the history cache has evicted are missing.
     *
     * @return an unmodifiable view of the list.
     */
    public List<FillView> fills() {
        return history == null ? List.of() : history.fills();
    }

    /** Returns the client order id of an evicted order of the same list; empty if it has none, or it is not known. */
    public String clientOrderIdOfEvictedLeg(final long legId) {
        final int index = (int) (legId - list().id());
        return extras.evictedLegIds == null ? "" : extras.evictedLegIds[index];
    }

    /** The API key whose spending limit the order counts against; 0 if there is none, or that is not known. */
    public long chargedKey() {
        return extras.chargedKey;
    }

    /** Whether the order can still trade. */
    public boolean isOpen() {
        return OrderState.isOpen(status());
    }

    void terms(final long newPrice, final long newQuantity, final long newLeaves) {
        price(newPrice);
        this.quantity = newQuantity;
        this.leaves = newLeaves;
    }

    void chargedKey(final long key) {
        if (key != chargedKey()) {
            ownExtras().chargedKey = key;
        }
    }

    void flags(final SelfTradePrevention prevention, final OrderFlagsDecoder newFlags) {
        final SelfTradePrevention effective =
                prevention == SelfTradePrevention.NULL_VAL ? SelfTradePrevention.CANCEL_NEWEST : prevention;
        this.selfTradePrevention = (byte) effective.value();
        this.flags = (short) newFlags.getRaw();
        this.pending = newFlags.pending();
    }

    void wake(final long sequence) {
        pending = false;
        ownExtras().wokenSequence = sequence;
    }

    void specialTerms(final OrderSpec newTerms) {
        if (!newTerms.equals(specialTerms())) {
            ownExtras().specialTerms = newTerms;
        }
    }

    void stopPrice(final long newStopPrice) {
        specialTerms(specialTerms().toBuilder().stopPrice(newStopPrice).build());
    }

    void trigger(final long atStopPrice, final long newPrice, final long time) {
        stopPrice(atStopPrice);
        price(newPrice);
        this.waiting = false;
        ownExtras().triggeredTime = time;
    }

    void triggeredBefore() {
        this.waiting = false;
    }

    void filledBefore(final long filled, final long notional, final long charged) {
        this.filledQuantity = filled;
        this.filledNotional = notional;
        this.fee = charged;
        status(filled == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED);
    }

    void restoreTimes(final OrderBackfill past, final long imageSequence) {
        if (lastSequence == imageSequence && past.lastSequence() <= imageSequence) {
            touched(past.updatedTime(), past.lastSequence());
        }
        if (triggeredTime() == 0 && !waiting && past.triggeredTime() != 0) {
            ownExtras().triggeredTime = past.triggeredTime();
        }
    }

    void fill(final FillView fill, final long newLeaves) {
        filledQuantity += fill.quantity();
        filledNotional += fill.notional();
        fee += fill.fee();
        leaves = newLeaves;
        status(newLeaves == 0 ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED);
    }

    void cancel(final OrderStatus finalStatus, final CancelReason reason) {
        this.leaves = 0;
        status(finalStatus);
        this.cancelReason = (byte) reason.value();
    }

    void touched(final long time, final long sequence) {
        this.updatedTime = time;
        this.lastSequence = sequence;
    }

    void onLegEvicted(final OrderView leg) {
        final OrderListing list = list();
        if (extras.evictedLegIds == null) {
            ownExtras().evictedLegIds = new String[list.size()];
            Arrays.fill(extras.evictedLegIds, "");
        }
        extras.evictedLegIds[(int) (leg.orderId - list.id())] = leg.clientOrderId;
    }

    OrderListing list() {
        return specialTerms().listOf(orderId);
    }

    boolean isPlain() {
        return extras == Extras.NONE;
    }

    private void status(final OrderStatus newStatus) {
        status = (byte) newStatus.value();
    }

    private Extras ownExtras() {
        if (isPlain()) {
            extras = new Extras();
        }
        return extras;
    }

    private static short unsigned(final byte value) {
        return (short) Byte.toUnsignedInt(value);
    }
}
