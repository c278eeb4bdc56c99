package io.unidatum.exchange.node.archive;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the event journal from an archive's files without changing them, so the node need not be able to start. Not
 * thread safe.
 */
public final class JournalFiles {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(JournalLayout.TERM_LENGTH);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final Path archiveDir;
    private final RecordingExtent recording;
    private final RecordedFrames frames;

    private JournalFiles(final Path archiveDir, final RecordingExtent recording) {
        this.archiveDir = archiveDir;
        this.recording = recording;
        frames = new RecordedFrames(archiveDir);
    }

    /** Receives the journal's frames in order. */
    @FunctionalInterface
    public interface FrameHandler {
        /** Handles a frame that ends at {@code position}. The buffer is valid only during the call. */
        void onFrame(DirectBuffer buffer, int offset, int length, long position);
    }

    /** Opens an archive's journal, or returns empty if it has none. */
    public static Optional<JournalFiles> open(final Path archiveDir) {
        if (!CatalogFile.exists(archiveDir)) {
            return Optional.empty();
        }
        try (CatalogFile catalog = new CatalogFile(archiveDir)) {
            return catalog.recordings().stream()
                    .filter(RecordingExtent::isJournal)
                    .findFirst()
                    .map(journal -> new JournalFiles(archiveDir, journal));
        }
    }

    /**
     * Delivers the frames from the term that has the event after a sequence. The journal of a node that is running, or
     * has crashed, ends before its first frame that is not intact.
     *
     * @throws IOException after the intact frames, if the journal is known to continue beyond them.
     */
    public void read(final long afterSequence, final FrameHandler handler) throws IOException {
        final long limit = recording.isActive() ? Long.MAX_VALUE : recording.stopPosition();
        long position = recording.startPosition();
        while (nextTerm(position) < limit && beginsBy(nextTerm(position), afterSequence + 1)) {
            position = nextTerm(position);
        }
        final long end = frames.intactUpTo(recording, position, limit);
        for (; position < end; position = nextTerm(position)) {
            deliver(position, (int) (Math.min(end, nextTerm(position)) - position), handler);
        }
        if (recording.isActive() ? isDamagedAt(end) : end < limit) {
            throw new IOException(recording.file(archiveDir, end) + " is missing or damaged at position " + end);
        }
    }

    /** Whether a journal without a recorded end has further frames after a position that is not intact. */
    private boolean isDamagedAt(final long position) throws IOException {
        // The archive gives a file its whole length before it writes to it.
        final boolean isFileInUse = position > recording.segmentBase(position) || position == recording.startPosition();
        if (isFileInUse && recording.file(archiveDir, position).toFile().length() < recording.segmentLength()) {
            return true;
        }
        boolean continues = hasLaterHeaderInTerm(position);
        // The whole file of the position may be missing, so the search reaches into the next file.
        final long nextFile = recording.segmentBase(position) + recording.segmentLength();
        for (long term = nextTerm(position); !continues && term <= nextFile; term = nextTerm(term)) {
            continues = frames.intactUpTo(recording, term, term + 1) > term;
        }
        // A running node may have written the frame at the position since the first look.
        final long termStart = Math.max(recording.startPosition(), nextTerm(position) - JournalLayout.TERM_LENGTH);
        return continues && frames.intactUpTo(recording, termStart, position + 1) <= position;
    }

    private boolean hasLaterHeaderInTerm(final long position) throws IOException {
        final int length = (int) (nextTerm(position) - position);
        final Path file = recording.file(archiveDir, position);
        if (file.toFile().length() < position - recording.segmentBase(position) + length) {
            return false;
        }
        load(position, length);
        final int termId = recording.initialTermId() + (int) (position / JournalLayout.TERM_LENGTH);
        for (int offset = HEADER; offset < length; offset += FrameDescriptor.FRAME_ALIGNMENT) {
            header.wrap(buffer, offset, HEADER);
            if (header.frameLength() > 0
                    && header.termId() == termId
                    && header.termOffset() == JournalLayout.TERM_LENGTH - length + offset) {
                return true;
            }
        }
        return false;
    }

    private static long nextTerm(final long position) {
        return (position / JournalLayout.TERM_LENGTH + 1) * JournalLayout.TERM_LENGTH;
    }

    /** Whether a term begins with an intact frame whose first event is not after the sequence. */
    private boolean beginsBy(final long termStart, final long sequence) throws IOException {
        final long frameEnd = frames.intactUpTo(recording, termStart, termStart + 1);
        if (frameEnd == termStart) {
            return false;
        }
        load(termStart, (int) (frameEnd - termStart));
        final JournalFrameDecoder frame = new JournalFrameDecoder();
        frame.wrapAndApplyHeader(buffer, HEADER, new MessageHeaderDecoder());
        return frame.firstSequence() <= sequence;
    }

    private void deliver(final long position, final int length, final FrameHandler handler) throws IOException {
        load(position, length);
        int offset = 0;
        while (offset < length) {
            header.wrap(buffer, offset, HEADER);
            final int next = offset + BitUtil.align(header.frameLength(), FrameDescriptor.FRAME_ALIGNMENT);
            if (header.headerType() == HeaderFlyweight.HDR_TYPE_DATA) {
                handler.onFrame(buffer, offset + HEADER, header.frameLength() - HEADER, position + next);
            }
            offset = next;
        }
    }

    private void load(final long position, final int length) throws IOException {
        final Path file = recording.file(archiveDir, position);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.position(position - recording.segmentBase(position));
            bytes.clear().limit(length);
            while (bytes.hasRemaining()) {
                if (channel.read(bytes) < 0) {
                    throw new EOFException(file + " is too short");
                }
            }
        }
    }
}
