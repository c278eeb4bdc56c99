/**
 * Blockchain access through the {@link io.unidatum.exchange.network.Network} interface. This package depends on neither
 * the cluster nor the database.
 */
package io.unidatum.exchange.network;
