package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotEndEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts and hashes the messages of one snapshot, and passes them to the sink. */
public final class SnapshotOutput {
    private static final int CAPACITY = 512;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CAPACITY]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotMessageSink sink;
    private final int version;
    private long hash = ChainHash.INITIAL;
    private long count;

    /**
     * Creates the output for one snapshot.
     *
     * @param version the snapshot version. Each is encoded exactly as in the build that introduced it.
     */
    public SnapshotOutput(final SnapshotMessageSink sink, final int version) {
        this.sink = sink;
        this.version = version;
    }

    /** The buffer into which the next message is encoded, at offset 0. */
    MutableDirectBuffer buffer() {
        return buffer;
    }

    MessageHeaderEncoder header() {
        return header;
    }

    /** The version of the snapshot, from 1. */
    int version() {
        return version;
    }

    /** Emits the encoded message with the block length that applies to this snapshot version. */
    void emit(final int blockLengthOfVersion0, final int blockLength) {
        emit(version > 1 ? blockLength : blockLengthOfVersion0);
    }

    /** Emits the encoded message. */
    void emit(final int blockLength) {
        header.wrap(buffer, 0).blockLength(blockLength).version(version - 1);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        hash = ChainHash.extend(hash, buffer, 0, length);
        count++;
        sink.onMessage(buffer, 0, length);
    }

    /** Emits SnapshotEnd. */
    public void end(final long messageCount, final long checksum) {
        new SnapshotEndEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .messageCount(messageCount)
                .checksum(checksum);
        emit(SnapshotEndEncoder.BLOCK_LENGTH);
    }

    /** Hash of all messages so far. */
    public long hash() {
        return hash;
    }

    /** Number of messages so far. */
    long count() {
        return count;
    }
}
