/**
 * Markets, their orders and the accounts' positions. {@code OrderRecords} draws the layout of an order.
 * {@code TriggerBook} holds conditional orders, and {@code Deadlines} the scheduled actions.
 */
package io.unidatum.exchange.engine.state.trading;
