/** A development Ethereum node: anvil, which is not part of the exchange, and a test token on it. */
package io.unidatum.exchange.anvil;
