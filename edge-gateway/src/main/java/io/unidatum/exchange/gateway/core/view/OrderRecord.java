package io.unidatum.exchange.gateway.core.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * An immutable snapshot of an accepted order: its identity, terms, state and fills. The most common fields of the terms
 * and the state have shortcuts here.
 *
 * @param symbol null if it is not known.
 * @param compactSymbol the market's name in FIX and the spot API; null if it is not known.
 * @param spec has only the quantity set if nothing but the outcome of a cancel or amendment is known.
 * @param fills oldest first.
 * @param createdNs the cluster time of acceptance, in ns.
 */
public record OrderRecord(
        long orderId,
        long account,
        String symbol,
        String compactSymbol,
        OrderSpec spec,
        OrderState state,
        List<Fill> fills,
        long createdNs) {

    /** Takes a snapshot of an order. Must be called on the read model's thread. */
    public static OrderRecord of(final OrderView order, final InstrumentView instrument) {
        return new OrderRecord(
                order.orderId(),
                order.account(),
                instrument.symbol(),
                instrument.compactSymbol(),
                order.spec(),
                order.state(),
                fills(order),
                order.acceptedTime());
    }

    /** Converts fills lazily, because every order event creates a record but few readers use its fills. */
    private static List<Fill> fills(final OrderView order) {
        if (order.fills().isEmpty()) {
            return List.of();
        }
        final List<FillView> present = List.copyOf(order.fills());
        return new AbstractList<>() {
            @Override
            public Fill get(final int index) {
                return Fill.of(present.get(index));
            }

            @Override
            public int size() {
                return present.size();
            }
        };
    }

    public String clientOrderId() {
        return spec.clientOrderId();
    }

    public int instrumentId() {
        return spec.instrumentId();
    }

    public Side side() {
        return spec.side();
    }

    public OrderType type() {
        return spec.type();
    }

    public TimeInForce timeInForce() {
        return spec.timeInForce();
    }

    public long price() {
        return spec.price();
    }

    public long quantity() {
        return spec.quantity();
    }

    public OrderStatus status() {
        return state.status();
    }

    public CancelReason cancelReason() {
        return state.cancelReason();
    }

    public long leaves() {
        return state.leaves();
    }

    public long filledQuantity() {
        return state.filledQuantity();
    }

    public long filledNotional() {
        return state.filledNotional();
    }

    public long sequence() {
        return state.sequence();
    }

    public long updatedNs() {
        return state.updatedNs();
    }

    /** Returns a copy with other terms and another state, and the fills up to that state's sequence. */
    public OrderRecord at(final OrderSpec newSpec, final OrderState newState) {
        return new OrderRecord(
                orderId, account, symbol, compactSymbol, newSpec, newState, upTo(newState, fills), createdNs);
    }

    /** Returns a copy with its sequence advanced to a later one, up to which the order is unchanged. */
    public OrderRecord until(final long laterSequence) {
        return at(
                spec,
                laterSequence <= sequence()
                        ? state
                        : state.toBuilder().sequence(laterSequence).build());
    }

    private static List<Fill> upTo(final OrderState state, final List<Fill> known) {
        if (known.isEmpty()) {
            return List.of();
        }
        final List<Fill> earlier = new ArrayList<>(known);
        earlier.removeIf(fill -> fill.sequence() > state.sequence());
        return Collections.unmodifiableList(earlier);
    }

    /** Whether the order can still trade. */
    public boolean isOpen() {
        return state.isOpen();
    }

    /** Returns the order's list, synthesising one for a plain OCO pair. The id is 0 if the order is not in a list. */
    public OrderListing list() {
        return spec.listOf(orderId);
    }

    /** Whether the order is open and waiting for its list's entry to fill. */
    public boolean isPending() {
        return isOpen() && state.pending();
    }

    /** Whether the order is a stop that survives the cancellation of its take-profit. */
    public boolean isPersistentStop() {
        return spec.persistent();
    }

    /** Whether a cancel was initiated by the order's account rather than by the exchange's rules. */
    public static boolean isByOwner(final CancelReason reason) {
        return switch (reason) {
            case USER, MASS_CANCEL, MASS_QUOTE, DISCONNECT, DEAD_MAN, KILL_SWITCH -> true;
            default -> false;
        };
    }

    /** Whether all the order's fills are in the list; if not, the totals are still right. */
    public boolean hasAllFills() {
        long sum = 0;
        for (final Fill fill : fills) {
            sum += fill.quantity();
        }
        return sum == filledQuantity();
    }

    /** Whether fills are missing for another reason than the length limit of the list, such as eviction. */
    public boolean lacksFills() {
        return fills.size() < ExchangeView.MAX_FILLS_PER_ORDER && !hasAllFills();
    }

    /** Returns a copy that has been cancelled without further fills. */
    public OrderRecord cancelled(final CancelReason reason, final long atSequence, final long timeNs) {
        return at(
                spec,
                state.toBuilder()
                        .status(OrderStatus.CANCELLED)
                        .cancelReason(reason)
                        .leaves(0)
                        .sequence(atSequence)
                        .updatedNs(timeNs)
                        .build());
    }

    /** Returns a copy with the given fills (oldest first), omitting those after the order's sequence. */
    public OrderRecord withFills(final List<Fill> known) {
        return new OrderRecord(orderId, account, symbol, compactSymbol, spec, state, upTo(state, known), createdNs);
    }

    /** The size of its JSON, as {@link io.unidatum.exchange.gateway.api.LazyJson} counts it. */
    public int rows() {
        return 1 + fills.size();
    }

    public ObjectNode toJson() {
        return NativeOrderJson.of(this);
    }

    /** Returns the API name of an enum value, such as {@code partially_filled}. */
    public static String name(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
