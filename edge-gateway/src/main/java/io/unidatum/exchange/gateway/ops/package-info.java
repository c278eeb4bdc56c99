/**
 * Monitoring of the exchange from a gateway. {@code health} probes the other components for operators and load
 * balancers, and {@code status} records availability for the public status page.
 *
 * <p>May use {@code gateway.core}, but no protocol.
 */
package io.unidatum.exchange.gateway.ops;
