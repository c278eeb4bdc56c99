/**
 * Handles the commands about accounts and firms: their funds, API keys, limits, connections and senders.
 * {@link io.unidatum.exchange.engine.handler.accounts.DepositHandler} is a typical one.
 */
package io.unidatum.exchange.engine.handler.accounts;
