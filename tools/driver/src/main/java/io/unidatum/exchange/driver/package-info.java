/**
 * The client of the public APIs that tests and development tools share. It uses no other module of the exchange, so
 * that a mistake in the gateway cannot be hidden by the same mistake in its client.
 */
package io.unidatum.exchange.driver;
