package io.unidatum.exchange.node.journal;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.JournalSequences;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/**
 * Verifies a stopped journal recording from its first frame to its last. Sequences must be contiguous, each frame's
 * chain hash must match the preceding frames, and the journal must contain the snapshot's point. Confined to one
 * thread.
 */
public final class JournalCheck {
    private static final String CHANNEL = "aeron:ipc?alias=journal-check";
    private static final int STREAM_ID = JournalLayout.STREAM_ID + 6;
    private static final int FRAGMENT_LIMIT = 256;
    private static final int POLLS_PER_KEEP_ALIVE = 1_000;
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final JournalFrameDecoder decoder = new JournalFrameDecoder();
    private final SnapshotHeaderReader.Point expected;
    private long sequence;
    private long chainHash;
    private long time;
    private boolean isBegun;
    private boolean isExpectedSeen;

    private JournalCheck(final SnapshotHeaderReader.Point expected, final long startPosition) {
        this.expected = expected;
        isExpectedSeen = expected.position() == startPosition;
        if (isExpectedSeen || startPosition == 0) {
            isBegun = true;
            sequence = startPosition == 0 ? 0 : expected.sequence();
            chainHash = startPosition == 0 ? ChainHash.INITIAL : expected.chainHash();
        }
    }

    /**
     * The end of a journal.
     *
     * @param time the cluster time of the last frame in ns; 0 if there is none.
     */
    public record End(SnapshotHeaderReader.Point point, long time) {}

    /**
     * Replays and verifies a recording.
     *
     * @param expected the snapshot's point, or the start of the journal if there is no snapshot.
     * @throws JournalException if the journal is corrupt or does not contain that point.
     */
    public static End run(
            final AeronArchive archive, final RecordingExtent recording, final SnapshotHeaderReader.Point expected) {
        final JournalCheck check = new JournalCheck(expected, recording.startPosition());
        if (recording.stopPosition() > recording.startPosition()) {
            check.read(archive, recording);
        }
        if (!check.isExpectedSeen) {
            throw new JournalException("the snapshot's point, sequence " + expected.sequence() + " at position "
                    + expected.position() + ", is not in the journal from " + recording.startPosition() + " to "
                    + recording.stopPosition());
        }
        return new End(
                new SnapshotHeaderReader.Point(check.sequence, recording.stopPosition(), check.chainHash), check.time);
    }

    private void read(final AeronArchive archive, final RecordingExtent recording) {
        final long length = recording.stopPosition() - recording.startPosition();
        long deadlineNs = System.nanoTime() + STALL_NS;
        try (Subscription subscription =
                archive.replay(recording.recordingId(), recording.startPosition(), length, CHANNEL, STREAM_ID)) {
            Image image = null;
            int polls = 0;
            while (image == null || image.position() < recording.stopPosition()) {
                image = image == null && subscription.imageCount() > 0 ? subscription.imageAtIndex(0) : image;
                final boolean isOver = image != null && image.isClosed();
                final int fragments = image == null ? 0 : image.poll(this::onFrame, FRAGMENT_LIMIT);
                if (fragments > 0) {
                    deadlineNs = System.nanoTime() + STALL_NS;
                } else if (isOver || System.nanoTime() - deadlineNs > 0) {
                    throw new JournalException("the journal cannot be read after sequence " + sequence
                            + ": see the archive's errors above");
                } else {
                    LockSupport.parkNanos(PARK_NS);
                }
                if (++polls % POLLS_PER_KEEP_ALIVE == 0) {
                    archive.checkForErrorResponse();
                }
            }
        }
    }

    private void onFrame(final DirectBuffer buffer, final int offset, final int length, final Header fragmentHeader) {
        header.wrap(buffer, offset);
        if (header.schemaId() != JournalFrameDecoder.SCHEMA_ID
                || header.templateId() != JournalFrameDecoder.TEMPLATE_ID) {
            throw new JournalException("invalid journal frame before position " + fragmentHeader.position());
        }
        decoder.wrapAndApplyHeader(buffer, offset, header);
        if (!isBegun) {
            isBegun = true;
            sequence = decoder.firstSequence() - 1;
            chainHash = decoder.chainHash();
        }
        if (!JournalSequences.follows(decoder, sequence) || decoder.chainHash() != chainHash) {
            throw new JournalException("the journal is broken after sequence " + sequence + ", before position "
                    + fragmentHeader.position());
        }
        sequence = decoder.firstSequence() + decoder.count() - 1;
        chainHash = ChainHash.extend(chainHash, buffer, offset, length);
        time = decoder.time();
        if (fragmentHeader.position() == expected.position()) {
            if (sequence != expected.sequence() || chainHash != expected.chainHash()) {
                throw new JournalException("journal and snapshot do not belong together: at position "
                        + expected.position() + " it has sequence " + sequence + ", the snapshot "
                        + expected.sequence());
            }
            isExpectedSeen = true;
        }
    }
}
