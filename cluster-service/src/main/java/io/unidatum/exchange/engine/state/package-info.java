/**
 * The replicated state. Start with {@link io.unidatum.exchange.engine.state.ExchangeState}, which holds the registries
 * of the packages below: {@code assets}, {@code accounts}, {@code trading}, {@code funds} and {@code requests}. Each of
 * those may use only the ones before it. {@link io.unidatum.exchange.engine.state.VersionGates} says which rules the
 * encoding version enables.
 *
 * <p>Orders and accounts are records, and code refers to one by its index, an {@code int}. An order's index is valid
 * only until the order is closed, so what outlives it must keep its id.
 *
 * <p>Code must pass an item to the {@link io.unidatum.exchange.engine.base.SnapshotBarrier} before changing it.
 */
package io.unidatum.exchange.engine.state;
