/**
 * Replication to a second site. Each node there begins as a {@link io.unidatum.exchange.node.standby.Standby}, which
 * keeps the node's folder a copy of the first site's, until a {@link io.unidatum.exchange.node.standby.Promotion} lets
 * the nodes start on these folders.
 */
package io.unidatum.exchange.node.standby;
