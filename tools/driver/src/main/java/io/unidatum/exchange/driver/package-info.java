/**
 * The client of the public APIs that tests and development tools share. It uses no other module of the exchange, so
 * that a mistake in the gateway cannot be hidden by the same mistake in its client.
 *
 * <p>Start with {@link io.unidatum.exchange.driver.RestRequest} and {@link io.unidatum.exchange.driver.RestDriver}.
 * {@link io.unidatum.exchange.driver.FreePorts} finds ports for the servers that tests and tools start.
 */
package io.unidatum.exchange.driver;
