package io.unidatum.exchange.node.snapshot;

import io.unidatum.exchange.engine.snapshot.KeyedSnapshotSink;
import io.unidatum.exchange.engine.snapshot.SnapshotKey;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** Passes messages from the service's thread to the snapshot's thread in a fixed number of chunks. */
final class ChunkQueue implements KeyedSnapshotSink {
    private static final int CHUNKS = 5;

    /**
     * The length in bytes of the only chunk that the service's thread allocates. It is small because a large allocation
     * can block while the heap grows.
     */
    private static final int FIRST_CHUNK_LENGTH = 192 * 1024;

    /**
     * The number of chunks that the background scan leaves free for commands. A command must copy an item into the
     * snapshot before it modifies that item.
     */
    private static final int RESERVED_CHUNKS = 2;

    private final BlockingQueue<ByteBuffer> filled = new ArrayBlockingQueue<>(CHUNKS);
    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(CHUNKS);
    private final CompletableFuture<?> snapshot;
    private final int chunkLength;
    private final long maxStallNs;
    private ByteBuffer current;
    private volatile boolean isEnded;

    /**
     * Creates the queue of one snapshot.
     *
     * @param snapshot the snapshot's future, which this queue fails if a command has to wait longer than
     *     {@code maxStallNs}. Messages are dropped once the future has failed for any reason.
     */
    ChunkQueue(final CompletableFuture<?> snapshot, final int chunkLength, final long maxStallNs) {
        this.snapshot = snapshot;
        this.chunkLength = chunkLength;
        this.maxStallNs = maxStallNs;
        current = ByteBuffer.allocate(Math.min(chunkLength, FIRST_CHUNK_LENGTH));
    }

    @Override
    public void onMessage(final SnapshotKey key, final DirectBuffer buffer, final int offset, final int length) {
        if (current != null && current.remaining() < KeyedMessage.HEADER_LENGTH + length) {
            filled.add(current.flip());
            current = snapshot.isDone() ? null : acquire();
        }
        if (current != null) {
            KeyedMessage.write(current, key, buffer, offset, length);
        }
    }

    boolean hasRoomForScan() {
        return free.size() >= RESERVED_CHUNKS;
    }

    /** Queues the final chunk and marks the end of the messages. */
    void end() {
        if (current != null) {
            filled.add(current.flip());
            current = null;
            isEnded = true;
        }
    }

    /** Allocates the remaining chunks. This method and those below must be called on the snapshot's thread. */
    void allocate() {
        for (int i = 1; i < CHUNKS; i++) {
            free.add(ByteBuffer.allocate(chunkLength));
        }
    }

    /** Whether every message has been taken. Never true if any was dropped. */
    boolean isDrained() {
        return isEnded && filled.isEmpty();
    }

    /** Takes the next chunk, which must then be released; null if there is none yet. */
    ByteBuffer poll() {
        return filled.poll();
    }

    void release(final ByteBuffer chunk) {
        free.add(chunk.clear());
    }

    private ByteBuffer acquire() {
        try {
            final ByteBuffer chunk = free.poll(maxStallNs, TimeUnit.NANOSECONDS);
            if (chunk == null) {
                snapshot.completeExceptionally(
                        new IllegalStateException("its temporary file is written too slowly: check the disk"));
            }
            return chunk;
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            snapshot.cancel(false);
            return null;
        }
    }
}
