/**
 * Accounts with their balances and limits, and the keys that may act. {@code AccountRecords} draws the layout of an
 * account, and {@code AccountRegistry} finds one.
 */
package io.unidatum.exchange.engine.state.accounts;
