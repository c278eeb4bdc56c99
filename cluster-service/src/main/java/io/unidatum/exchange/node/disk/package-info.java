/**
 * Disk housekeeping: measures usage, schedules snapshots, deletes obsolete data and reports low space to the cluster.
 *
 * <p>May use {@code node.archive}, {@code node.membership} and {@code node.service}. Start with
 * {@link io.unidatum.exchange.node.disk.Housekeeping}.
 */
package io.unidatum.exchange.node.disk;
