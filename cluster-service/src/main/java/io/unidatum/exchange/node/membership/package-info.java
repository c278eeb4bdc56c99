/**
 * Checks a node's data before it joins the cluster, and replaces missing or damaged data with a copy from a peer.
 *
 * <p>May use {@code node.archive} and {@code node.journal}. Start with
 * {@link io.unidatum.exchange.node.membership.Admission}.
 */
package io.unidatum.exchange.node.membership;
