/**
 * A standalone limit order book with price-time priority. It is independent of accounts, messages and the cluster, and
 * may depend only on the JDK and Agrona.
 *
 * <p>There are three entry points:
 *
 * <ul>
 *   <li>{@link io.unidatum.exchange.book.OrderBook} takes order ids, prices and quantities, and emits events to an
 *       {@link io.unidatum.exchange.book.OrderBookListener}. To replay an order flow on one thread, create a
 *       {@link io.unidatum.exchange.book.PooledOrderBook}.
 *   <li>{@link io.unidatum.exchange.book.MatchingBook} simulates a match among the caller's order objects.
 *   <li>{@link io.unidatum.exchange.book.IndexedBook} is the core, to which the other two adapt. Its orders are records
 *       that the caller keeps and addresses by index. The exchange's state machine uses it.
 * </ul>
 *
 * <p>Prices and quantities are positive integers in units that the caller chooses. Prices in whole ticks work best,
 * because the price index (a radix tree, {@link io.unidatum.exchange.book.PriceTrie}) needs one tree level per six bits
 * of the largest price. Orders, levels and tree nodes are pooled, so a book stops allocating once it has reached its
 * peak depth, unless its prices are scattered over more than a million ticks. Books are not thread safe.
 */
package io.unidatum.exchange.book;
