/**
 * Cluster access for gateways, adapters and operators. Provides one embedded media driver per process, and a client
 * that sends commands, resends them across failovers, and reports exactly one result for each.
 *
 * <p>Uses Aeron, Agrona, the codecs and {@code runtime}; does not depend on the state machine. Start with
 * {@link io.unidatum.exchange.client.ClusterClient}.
 */
package io.unidatum.exchange.client;
