/**
 * Takes, verifies and restores backups of a running cluster.
 *
 * <p>May use {@code node}, {@code node.archive}, {@code node.journal} and {@code node.membership}; the node does not
 * depend on this package. Start with {@link io.unidatum.exchange.node.backup.NodeBackup}.
 */
package io.unidatum.exchange.node.backup;
