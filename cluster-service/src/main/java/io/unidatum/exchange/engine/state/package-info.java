/**
 * The replicated state. Start with {@link io.unidatum.exchange.engine.state.ExchangeState}, which holds the registries
 * of accounts, instruments and orders. {@link io.unidatum.exchange.engine.state.VersionGates} says which rules the
 * encoding version enables.
 *
 * <p>Orders and accounts are records, and code refers to one by its index, an {@code int}. {@code OrderRecords} and
 * {@code AccountRecords} draw their layouts. An order's index is valid only until the order is closed, so what outlives
 * it must keep its id. {@code TriggerBook} holds conditional orders, and {@code Deadlines} the scheduled actions.
 * {@code Senders} recognises retries by number, and {@code RequestStore} by request id.
 *
 * <p>Code must pass an item to the {@link io.unidatum.exchange.engine.state.SnapshotBarrier} before changing it.
 */
package io.unidatum.exchange.engine.state;
