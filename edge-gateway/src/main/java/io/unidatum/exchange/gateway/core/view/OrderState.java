package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;

/** A snapshot of the fields of an order that change over time. See {@link OrderRecord} for units. Immutable. */
public record OrderState(
        OrderDetails details,
        long price,
        long quantity,
        long leaves,
        long filledQuantity,
        long filledNotional,
        long fee,
        OrderStatus status,
        CancelReason cancelReason,
        long sequence,
        long timeNs) {}
