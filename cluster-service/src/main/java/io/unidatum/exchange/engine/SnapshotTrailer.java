package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.snapshot.SnapshotOutput;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/**
 * Forwards the sorted messages of a snapshot, and appends their count and checksum. It does not access the state
 * machine.
 */
public final class SnapshotTrailer implements SnapshotSink {
    private final SnapshotSink sink;
    private long hash = ChainHash.INITIAL;
    private long count;
    private int version;

    public SnapshotTrailer(final SnapshotSink sink) {
        this.sink = sink;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (count++ == 0) {
            version = new MessageHeaderDecoder().wrap(buffer, offset).version() + 1;
        }
        hash = ChainHash.extend(hash, buffer, offset, length);
        sink.onMessage(buffer, offset, length);
    }

    /** Writes SnapshotEnd, and returns the state hash. */
    public long end() {
        new SnapshotOutput(sink, version).end(count, hash);
        return hash;
    }
}
