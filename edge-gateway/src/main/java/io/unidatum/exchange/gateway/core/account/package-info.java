/**
 * Account state and account events. {@link io.unidatum.exchange.gateway.core.account.AccountFacts} exposes the current
 * state, {@link io.unidatum.exchange.gateway.core.account.AccountFeed} dispatches live events in journal order, and
 * {@link io.unidatum.exchange.gateway.core.account.Executions} adds replay from PostgreSQL.
 */
package io.unidatum.exchange.gateway.core.account;
