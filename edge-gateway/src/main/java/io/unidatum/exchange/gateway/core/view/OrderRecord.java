package io.unidatum.exchange.gateway.core.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.SpecialTerms;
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
 * An immutable snapshot of an order. Unknown fields are null.
 *
 * @param clientOrderId the client's id, empty if there is none.
 * @param price limit price, or the protection price of an order that executes at market; units of 10<sup>-8</sup>.
 * @param quantity the total quantity, in units of 10<sup>-8</sup>.
 * @param leaves the quantity that is still open, in units of 10<sup>-8</sup>.
 * @param filledQuantity the quantity filled so far, in units of 10<sup>-8</sup>.
 * @param filledNotional the value of the fills, in units of 10<sup>-8</sup> of the quote asset.
 * @param fee the fee charged so far, in units of 10<sup>-8</sup> of the quote asset.
 * @param cancelReason NULL_VAL unless cancelled.
 * @param fills oldest first.
 * @param sequence global sequence of its last event.
 * @param createdNs the cluster time of acceptance, in ns.
 * @param updatedNs the cluster time of the last change, in ns.
 */
public record OrderRecord(
        long orderId,
        long account,
        String clientOrderId,
        int instrumentId,
        String symbol,
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        OrderDetails details,
        long price,
        long quantity,
        long leaves,
        long filledQuantity,
        long filledNotional,
        long fee,
        OrderStatus status,
        CancelReason cancelReason,
        List<Fill> fills,
        long sequence,
        long createdNs,
        long updatedNs) {

    /** Takes a snapshot of an order. Must be called on the read model's thread. */
    public static OrderRecord of(final OrderView order, final String symbol) {
        return new OrderRecord(
                order.orderId(),
                order.account(),
                order.clientOrderId(),
                order.instrumentId(),
                symbol,
                order.side(),
                order.orderType(),
                order.timeInForce(),
                OrderDetails.of(order),
                order.price(),
                order.quantity(),
                order.leaves(),
                order.filledQuantity(),
                order.filledNotional(),
                order.fee(),
                order.status(),
                order.cancelReason(),
                fills(order),
                order.lastSequence(),
                order.acceptedTime(),
                order.updatedTime());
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

    /** Returns a copy with the given state and the fills up to that state's sequence. */
    public OrderRecord at(final OrderState state) {
        return with(fills, state);
    }

    /** Returns a copy with its sequence advanced to a later one, up to which the order is unchanged. */
    public OrderRecord until(final long laterSequence) {
        return at(state(Math.max(sequence, laterSequence)));
    }

    private OrderRecord with(final List<Fill> known, final OrderState state) {
        final List<Fill> earlier = new ArrayList<>(known);
        earlier.removeIf(fill -> fill.sequence() > state.sequence());
        return new OrderRecord(
                orderId,
                account,
                clientOrderId,
                instrumentId,
                symbol,
                side,
                type,
                timeInForce,
                state.details(),
                state.price(),
                state.quantity(),
                state.leaves(),
                state.filledQuantity(),
                state.filledNotional(),
                state.fee(),
                state.status(),
                state.cancelReason(),
                Collections.unmodifiableList(earlier),
                state.sequence(),
                createdNs,
                state.timeNs());
    }

    private OrderState state(final long untilSequence) {
        return new OrderState(
                details,
                price,
                quantity,
                leaves,
                filledQuantity,
                filledNotional,
                fee,
                status,
                cancelReason,
                untilSequence,
                updatedNs);
    }

    /** Whether the order can still trade. */
    public boolean isOpen() {
        return status == OrderStatus.NEW || status == OrderStatus.PARTIALLY_FILLED;
    }

    /** Returns the special terms, such as the stop price, or NONE if they are unknown. */
    public SpecialTerms terms() {
        return details == null ? SpecialTerms.NONE : details.terms();
    }

    /** Returns the order's list, synthesising one for a plain OCO pair. The id is 0 if the order is not in a list. */
    public OrderListing list() {
        return terms().listOf(orderId);
    }

    /** Whether the order is open and waiting for its list's entry to fill. */
    public boolean isPending() {
        return isOpen() && details != null && details.pending();
    }

    /** Whether the order is a stop that survives the cancellation of its take-profit. */
    public boolean isPersistentStop() {
        return details != null && details.exitOptions().persistent();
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
        return sum == filledQuantity;
    }

    /** Whether fills are missing for another reason than the length limit of the list, such as eviction. */
    public boolean lacksFills() {
        return fills.size() < ExchangeView.MAX_FILLS_PER_ORDER && !hasAllFills();
    }

    /** Returns a copy that has been cancelled without further fills. */
    public OrderRecord cancelled(final CancelReason reason, final long atSequence, final long timeNs) {
        return at(new OrderState(
                details,
                price,
                quantity,
                0,
                filledQuantity,
                filledNotional,
                fee,
                OrderStatus.CANCELLED,
                reason,
                atSequence,
                timeNs));
    }

    /** Returns a copy with the given fills (oldest first), omitting those after the order's sequence. */
    public OrderRecord withFills(final List<Fill> known) {
        return with(known, state(sequence));
    }

    public ObjectNode toJson() {
        final ObjectNode json = Json.object();
        json.put("order_id", Long.toUnsignedString(orderId));
        json.put("client_order_id", clientOrderId.isEmpty() ? null : clientOrderId);
        json.put("account", Long.toUnsignedString(account));
        json.put("symbol", symbol);
        json.put("side", side == null ? null : name(side));
        json.put("type", type == null ? null : name(type));
        json.put("time_in_force", timeInForce == null ? null : timeInForce.name());
        final boolean isMarket = type != null && !OrderTypes.hasLimitPrice(type);
        json.put("price", price == 0 || isMarket ? null : Amounts.text(price));
        if (isMarket && price != 0) {
            json.put("protection_price", Amounts.text(price));
        }
        json.put("quantity", Amounts.text(quantity));
        if (details != null) {
            details.put(json, orderId, isOpen());
        }
        json.put("status", name(status));
        json.put("filled_quantity", Amounts.text(filledQuantity));
        json.put("remaining_quantity", Amounts.text(leaves));
        json.put("average_price", Amounts.averagePrice(filledNotional, filledQuantity));
        json.put("fee", Amounts.text(fee));
        if (cancelReason != CancelReason.NULL_VAL) {
            json.put("cancel_reason", name(cancelReason));
        }
        final ArrayNode list = json.putArray("fills");
        fills.forEach(fill -> list.add(fill.toJson()));
        if (!hasAllFills()) {
            json.put("fills_pending", true);
        }
        json.put("sequence", sequence);
        json.put("created_at", Times.text(createdNs));
        json.put("updated_at", Times.text(updatedNs));
        return json;
    }

    /** Returns the API name of an enum value, such as {@code partially_filled}. */
    public static String name(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
