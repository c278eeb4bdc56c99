/**
 * The adapter's own commands to the cluster: deposits, withdrawal outcomes and journal acknowledgements. Start with
 * {@link io.unidatum.exchange.ledger.cluster.CommandGateway}; {@link io.unidatum.exchange.ledger.cluster.AdapterClient}
 * is its implementation.
 */
package io.unidatum.exchange.ledger.cluster;
