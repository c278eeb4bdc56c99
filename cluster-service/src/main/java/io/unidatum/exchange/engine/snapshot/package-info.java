/**
 * Writes and restores the state. {@link io.unidatum.exchange.engine.snapshot.SnapshotWriter} defines the canonical
 * order and the state hash, and {@link io.unidatum.exchange.engine.snapshot.SnapshotReader} restores a snapshot and
 * checks it. {@link io.unidatum.exchange.engine.snapshot.SnapshotCapture} produces the same messages in slices while
 * commands continue. {@code StateExtractor} answers queries with those messages.
 */
package io.unidatum.exchange.engine.snapshot;
