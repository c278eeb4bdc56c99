/**
 * Moves old partitions to files and back, and builds indexes and checkpoints without blocking the writer. Start with
 * {@link io.unidatum.exchange.ledger.archive.HistoryArchive}.
 */
package io.unidatum.exchange.ledger.archive;
