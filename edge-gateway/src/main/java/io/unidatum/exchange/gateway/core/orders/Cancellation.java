package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.sbe.common.OrderStatus;

/**
 * The order that a replacement cancels.
 *
 * @param requiredStatus the status that the order must have; NULL_VAL for any.
 */
public record Cancellation(OrderRef order, OrderStatus requiredStatus) {}
