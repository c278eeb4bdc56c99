/**
 * Handles the commands that place, amend and cancel orders. Start with
 * {@link io.unidatum.exchange.engine.handler.orders.NewOrderHandler}, which has {@code OrderDraft} validate an order
 * and {@code OrderAcceptance} hold its funds.
 */
package io.unidatum.exchange.engine.handler.orders;
