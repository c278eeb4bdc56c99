/** A development Ethereum node: anvil, which is not part of the exchange, a test token, and a proxy with faults. */
package io.unidatum.exchange.anvil;
