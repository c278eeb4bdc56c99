package io.unidatum.exchange.engine.snapshot;

import org.agrona.DirectBuffer;

/**
 * Receives the messages of a snapshot out of order. A stable sort by key, followed by a {@code SnapshotTrailer}, turns
 * them into the snapshot.
 */
@FunctionalInterface
public interface KeyedSnapshotSink {
    /** May be called in the middle of a command, so it must not throw. Its arguments are valid only during the call. */
    void onMessage(SnapshotKey key, DirectBuffer buffer, int offset, int length);
}
