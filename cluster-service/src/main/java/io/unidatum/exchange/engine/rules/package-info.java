/**
 * The checks and price limits that the handlers and matching share.
 * {@link io.unidatum.exchange.engine.rules.NewOrderRules} checks an order's fields,
 * {@link io.unidatum.exchange.engine.rules.MarketAccess} the market's status, and
 * {@link io.unidatum.exchange.engine.rules.RiskRules} the account's limits.
 */
package io.unidatum.exchange.engine.rules;
