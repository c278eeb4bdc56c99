package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.ledger.JournalSource;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An off-heap, in-memory journal with the same read interface as the archive. One thread appends and one reads, from
 * the start or from a previous position. Frames can be withheld from the reader.
 */
public final class FrameStore implements JournalSource, JournalSink {
    private static final int CHUNK_LENGTH = 1 << 26;
    /** The size of a frame's prefix: its length, and the sequence, position and chain hash after the frame. */
    private static final int PREFIX = 4 + 3 * Long.BYTES + 4;

    private static final int FRAMES_PER_POLL = 32;

    private final List<UnsafeBuffer> chunks = new CopyOnWriteArrayList<>();
    private int writeOffset = CHUNK_LENGTH;
    private final boolean isLive;
    private long appended;
    private volatile long visible;

    /** If {@code isLive} is true, frames are visible to the reader immediately; otherwise only after {@link #show}. */
    public FrameStore(final boolean isLive) {
        this.isLive = isLive;
    }

    /** Starts a ledger adapter that reads from this store. */
    public LedgerAdapter launch(final LedgerContext context, final StepTimes steps) {
        return LedgerAdapter.launch(context, this, steps);
    }

    @Override
    public void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        if (writeOffset + PREFIX + length + Integer.BYTES > CHUNK_LENGTH) {
            if (!chunks.isEmpty()) {
                last().putInt(writeOffset, 0);
            }
            chunks.add(new UnsafeBuffer(ByteBuffer.allocateDirect(CHUNK_LENGTH)));
            writeOffset = 0;
        }
        final UnsafeBuffer chunk = last();
        chunk.putInt(writeOffset, length);
        chunk.putLong(writeOffset + 4, firstSequence + count - 1);
        chunk.putLong(writeOffset + 12, positionAfter);
        chunk.putLong(writeOffset + 20, chainHashAfter);
        chunk.putBytes(writeOffset + PREFIX, buffer, offset, length);
        writeOffset += PREFIX + length;
        appended++;
        if (isLive) {
            visible = appended;
        }
    }

    /** The number of frames appended so far. */
    public long frames() {
        return appended;
    }

    /** Makes the first {@code frames} frames visible to the reader. May be called from any thread. */
    public void show(final long frames) {
        visible = frames;
    }

    @Override
    public int encodingVersion() {
        return EncodingVersions.LAST;
    }

    @Override
    public Feed open(final JournalPoint startAfter, final JournalHandler handler) {
        return new StoreFeed(startAfter, handler);
    }

    private UnsafeBuffer last() {
        return chunks.get(chunks.size() - 1);
    }

    private final class StoreFeed implements Feed {
        private final JournalHandler handler;
        private final FrameReader frame = new FrameReader();
        private final long startSequence;
        private final JournalReaderStatus status;
        private int chunk;
        private int offset;
        private long read;

        private StoreFeed(final JournalPoint startAfter, final JournalHandler handler) {
            this.handler = handler;
            startSequence = startAfter.sequence();
            status = new JournalReaderStatus(true, true, false, List.of(0), startAfter, 0, 0, null, "");
        }

        @Override
        public int poll() {
            int work = 0;
            while (work < FRAMES_PER_POLL && read < visible && !handler.isFull()) {
                UnsafeBuffer buffer = chunks.get(chunk);
                int length = offset + Integer.BYTES > CHUNK_LENGTH ? 0 : buffer.getInt(offset);
                if (length == 0) {
                    buffer = chunks.get(++chunk);
                    offset = 0;
                    length = buffer.getInt(0);
                }
                final long sequence = buffer.getLong(offset + 4);
                if (sequence > startSequence) {
                    frame.wrap(buffer, offset + PREFIX, length).deliver(0, handler);
                    handler.onFrameEnd(frame.lastSequence(), buffer.getLong(offset + 12), buffer.getLong(offset + 20));
                    work++;
                }
                offset += PREFIX + length;
                read++;
            }
            return work;
        }

        @Override
        public JournalReaderStatus status() {
            return status;
        }

        @Override
        public void close() {}
    }
}
