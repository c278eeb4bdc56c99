/**
 * Historical data from PostgreSQL, supplemented by the live feeds.
 * {@link io.unidatum.exchange.gateway.core.history.TradingHistory} defines the queries, and
 * {@link io.unidatum.exchange.gateway.core.history.History} handles database access.
 */
package io.unidatum.exchange.gateway.core.history;
