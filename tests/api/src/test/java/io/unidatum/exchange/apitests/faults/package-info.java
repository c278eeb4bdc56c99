/**
 * Tests what clients and {@code /health} report when a gateway, the cluster or PostgreSQL stops, fails or is restored.
 */
package io.unidatum.exchange.apitests.faults;
