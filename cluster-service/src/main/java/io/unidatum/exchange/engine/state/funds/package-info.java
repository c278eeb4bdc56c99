/** Deposits, withdrawals, the holds of orders, and the spending limits of API keys. */
package io.unidatum.exchange.engine.state.funds;
