package io.unidatum.exchange.node.archive;

import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the journal position at which a recorded snapshot was taken. */
public final class SnapshotHeaderReader {
    private static final String CHANNEL = "aeron:ipc?alias=snapshot-header|term-length=64k";
    private static final int STREAM_ID = JournalLayout.STREAM_ID + 4;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long NONE = -1;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    /**
     * The maximum offset of the header in a snapshot, in bytes. Only the cluster's session records precede it, and each
     * takes a few hundred bytes.
     */
    private static final int MAX_HEADER_OFFSET = 4 * 1024 * 1024;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotHeaderDecoder decoder = new SnapshotHeaderDecoder();
    private long journalPosition = NONE;
    private long sequence;
    private long chainHash;

    private SnapshotHeaderReader() {}

    /**
     * A point in the journal.
     *
     * @param sequence the sequence of the last event before the point; 0 if there is none.
     * @param position the byte position just after that event.
     */
    public record Point(long sequence, long position, long chainHash) {
        /** The start of the journal. */
        public static final Point START = new Point(0, 0, ChainHash.INITIAL);
    }

    /**
     * Reads a snapshot's journal position.
     *
     * @param recording the service's snapshot, or null.
     * @return the position in bytes, or 0 if it cannot be read, so that nothing is trimmed.
     */
    public static long journalPosition(final AeronArchive archive, final RecordingExtent recording) {
        final Point point = point(archive, recording);
        return point == null ? 0 : point.position();
    }

    /**
     * Reads a snapshot's journal position from the files of an archive that is not running.
     *
     * @return the position in bytes, or {@link Long#MAX_VALUE}, which no journal reaches, if it cannot be read.
     */
    static long journalPosition(final Path archiveDir, final RecordingExtent recording) {
        final Path file = recording.file(archiveDir, recording.startPosition());
        final UnsafeBuffer frames;
        try (InputStream in = Files.newInputStream(file)) {
            frames = new UnsafeBuffer(in.readNBytes(MAX_HEADER_OFFSET));
        } catch (final IOException ex) {
            return Long.MAX_VALUE;
        }
        final SnapshotHeaderReader reader = new SnapshotHeaderReader();
        int offset = (int) (recording.startPosition() - recording.segmentBase(recording.startPosition()));
        while (reader.journalPosition == NONE && offset + HEADER <= frames.capacity()) {
            final int length = frames.getInt(offset, ByteOrder.LITTLE_ENDIAN);
            if (length < HEADER || length > frames.capacity() - offset) {
                break;
            }
            reader.onMessage(frames, offset + HEADER, length - HEADER, null);
            offset += BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
        }
        return reader.journalPosition == NONE ? Long.MAX_VALUE : reader.journalPosition;
    }

    /**
     * Reads a snapshot's point in the journal.
     *
     * @param recording the service's snapshot, or null.
     * @return the point, or null if it cannot be read.
     */
    public static Point point(final AeronArchive archive, final RecordingExtent recording) {
        if (recording == null || recording.isActive() || recording.stopPosition() <= recording.startPosition()) {
            return null;
        }
        final SnapshotHeaderReader reader = new SnapshotHeaderReader();
        final long length = recording.stopPosition() - recording.startPosition();
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        try (Subscription subscription =
                archive.replay(recording.recordingId(), recording.startPosition(), length, CHANNEL, STREAM_ID)) {
            final FragmentAssembler assembler = new FragmentAssembler(reader::onMessage);
            while (reader.journalPosition == NONE) {
                final Image image = subscription.imageCount() == 0 ? null : subscription.imageAtIndex(0);
                final boolean isOver =
                        image != null && (image.isClosed() || image.position() >= recording.stopPosition());
                final int fragments = subscription.poll(assembler, 1);
                if (fragments == 0 && isOver) {
                    return null;
                }
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new TimeoutException("the archive does not replay snapshot " + recording.recordingId());
                }
                if (fragments == 0) {
                    if (archive.context().aeron().conductorAgentInvoker() != null) {
                        archive.context().aeron().conductorAgentInvoker().invoke();
                    }
                    LockSupport.parkNanos(PARK_NS);
                }
            }
        }
        return new Point(reader.sequence, reader.journalPosition, reader.chainHash);
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length, final Header fragmentHeader) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH || journalPosition != NONE) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() == SnapshotHeaderDecoder.SCHEMA_ID
                && header.templateId() == SnapshotHeaderDecoder.TEMPLATE_ID) {
            decoder.wrapAndApplyHeader(buffer, offset, header);
            journalPosition = decoder.journalPosition();
            sequence = decoder.lastSequence();
            chainHash = decoder.chainHash();
        }
    }
}
