/** Ethereum development support: a wrapper for the external anvil node, test tokens, and a fault-injecting proxy. */
package io.unidatum.exchange.anvil;
