/**
 * The threading models of a node's components, and the handling of their fatal errors.
 *
 * <p>May use {@code node.archive} and {@code node.election}. Start with
 * {@link io.unidatum.exchange.node.threads.NodeThreads}.
 */
package io.unidatum.exchange.node.threads;
