package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.OrderRecord;

/**
 * A committed order command.
 *
 * @param replayed true if this is the outcome of an earlier request with the same id.
 * @param complete false if the read model did not catch up in time, so that the fills are not listed.
 */
public record PlacedOrder(OrderRecord order, boolean replayed, boolean complete) {}
