package io.unidatum.exchange.node.service;

/**
 * Trading counters. Immutable.
 *
 * @param orders the number of orders accepted since start-up, excluding replayed ones.
 * @param capacity null until the service has started.
 */
public record TradingFacts(long orders, long trades, int openOrders, CapacityFacts capacity) {
    static final TradingFacts NONE = new TradingFacts(0, 0, 0, null);
}
