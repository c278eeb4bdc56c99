/**
 * Crash recovery and access control for a node's archive, and utilities to list, verify and copy recordings.
 *
 * <p>Depends on no other node package. Start with {@link io.unidatum.exchange.node.archive.SnapshotList}.
 */
package io.unidatum.exchange.node.archive;
