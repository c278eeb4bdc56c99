package io.unidatum.exchange.node.journal;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.JournalSequences;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each frame of the event journal exactly once.
 *
 * <p>After a restart, the state machine replays old commands. While the recording already covers its output, each frame
 * is compared with the recorded one and skipped. On a mismatch, the recording is truncated after the last matching
 * frame, unless the divergence callback throws. Past the end of the recording, frames are published for the archive to
 * record. Any failure to record other than temporary back pressure throws, and the node must then stop. Each frame
 * also goes to the {@link LivePublisher}.
 *
 * <p>Confined to the service's thread.
 */
public final class JournalWriter implements JournalSink, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalWriter.class);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long STALL_WARNING_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalRecording recording;
    private final JournalFlush flush;
    private final LivePublisher readers;
    private final IdleStrategy idleStrategy;
    private final long awaitTimeoutNs;
    private final Runnable onDivergence;
    private RecordedTail tail;
    private ExclusivePublication publication;
    private long position;
    private long sequence;
    private long backPressured;
    private long chainHash;
    private long nextPollNs;
    private boolean isBusy;

    /**
     * Constructs a writer.
     *
     * @param onDivergence called before a readable frame is replaced by a different one; throws to prevent that.
     */
    public JournalWriter(
            final JournalRecording recording,
            final JournalFlush flush,
            final LivePublisher readers,
            final IdleStrategy idleStrategy,
            final long awaitTimeoutNs,
            final Runnable onDivergence) {
        this.recording = recording;
        this.flush = flush;
        this.readers = readers;
        this.idleStrategy = idleStrategy;
        this.awaitTimeoutNs = awaitTimeoutNs;
        this.onDivergence = onDivergence;
        nextPollNs = System.nanoTime();
    }

    /**
     * Finds the recording and prepares for the first frame after a restored state.
     *
     * @param sequence the sequence of that state's last event.
     * @throws JournalException if the recording does not cover the position.
     */
    public void open(final long sequence, final long position, final long chainHash) {
        this.sequence = sequence;
        this.position = position;
        this.chainHash = chainHash;
        final boolean isFound = recording.find();
        final long start = isFound ? recording.startPosition() : 0;
        final long stop = isFound ? recording.stopPosition() : 0;
        if (stop < position) {
            throw new JournalException("the event journal ends at position " + stop
                    + ", before the snapshot this node starts from (sequence " + sequence + ", position " + position
                    + "): stop the node and move its data folder away. If other members run, start it again, "
                    + "and it copies everything from them; else restore a backup");
        }
        if (start > position) {
            throw new JournalException("the event journal begins at position " + start
                    + ", after the snapshot this node starts from (sequence " + sequence + ", position " + position
                    + "): stop the node and move its data folder away. If other members run, start it again, "
                    + "and it copies everything from them; else restore a backup");
        }
        LOGGER.info("journal found: sequence={} position={} recordedTo={}", sequence, position, stop);
        flush.open(position);
        if (stop > position) {
            tail = recording.tail(position);
        } else {
            goLive();
        }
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
        if (firstSequence != sequence + 1 && !followsGap(buffer, offset)) {
            throw new JournalException("a frame begins with sequence " + firstSequence + " after " + sequence);
        }
        if (publication == null && !isRecorded(chainHashAfter, positionAfter)) {
            goLive();
        }
        if (publication != null) {
            publish(buffer, offset, length, positionAfter);
        }
        readers.onFrame(buffer, offset, length, position, positionAfter);
        sequence = firstSequence + count - 1;
        position = positionAfter;
        chainHash = chainHashAfter;
    }

    /**
     * Waits until everything written so far is recorded and, above sync level 0, flushed.
     *
     * @throws JournalException if the archive has stopped recording, or the wait times out.
     */
    public void awaitRecorded() {
        final long deadlineNs = System.nanoTime() + awaitTimeoutNs;
        idleStrategy.reset();
        while (recordedPosition() < position) {
            checkRecording();
            if (System.nanoTime() - deadlineNs > 0) {
                throw new JournalException("the archive has recorded the journal up to position " + recordedPosition()
                        + " only, not yet up to " + position);
            }
            idleStrategy.idle();
        }
        recording.await("the disk to flush the journal", () -> flush.hasReached(recording.extent(), position));
    }

    /** Whether the journal is recorded and, above sync level 0, flushed up to a position. Starts a flush if needed. */
    public boolean isDurable(final long upTo) {
        return recordedPosition() >= upTo && flush.hasReached(recording.extent(), upTo);
    }

    /**
     * Monitors the recording, and switches to publishing once the replay has reached its end.
     *
     * @return 1 if something was done.
     * @throws JournalException if the archive no longer records the journal.
     */
    public int doWork(final long nowNs) {
        if (isBusy || nowNs - nextPollNs < 0) {
            return 0;
        }
        nextPollNs = nowNs + POLL_INTERVAL_NS;
        checkRecording();
        if (publication != null || tail != null) {
            recording.poll();
            flush.poll(recording.extent(), recordedPosition(), nowNs);
        }
        if (tail != null && position == tail.endPosition()) {
            goLive();
            return 1;
        }
        return 0;
    }

    /** Tells the readers of live frames where the journal ends, if that is due. Returns 1 if it has done so. */
    public int announceEnd(final long nowNs) {
        return readers.announce(position, nowNs);
    }

    /** The position just after the last frame that the state machine has produced, in bytes. */
    public long position() {
        return position;
    }

    /** The position, in bytes, up to which this node's archive has the journal. */
    public long recordedPosition() {
        return publication == null ? recording.stopPosition() : recording.recordedPosition();
    }

    /** Whether frames are published, rather than compared with what was recorded. */
    public boolean isLive() {
        return publication != null;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(tail, publication, recording, readers);
    }

    private boolean followsGap(final DirectBuffer buffer, final int offset) {
        final JournalFrameDecoder frame =
                new JournalFrameDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        return frame.flags().afterGap() && JournalSequences.follows(frame, sequence);
    }

    private boolean isRecorded(final long chainHashAfter, final long positionAfter) {
        isBusy = true;
        try {
            if (tail.next()) {
                if (tail.position() == positionAfter
                        && ChainHash.extend(chainHash, tail.frame(), 0, tail.length()) == chainHashAfter) {
                    return true;
                }
                onDivergence.run();
            }
        } finally {
            isBusy = false;
        }
        if (tail.position() != position || !tail.isAtEnd()) {
            LOGGER.error(
                    "journal diverges: what was recorded after sequence={} position={} does not match the log; "
                            + "cutting it back from position={}. Check consumers that have read further.",
                    sequence,
                    position,
                    tail.endPosition());
        }
        return false;
    }

    private void goLive() {
        isBusy = true;
        try {
            CloseHelper.close(tail);
            tail = null;
            if (recording.stopPosition() != position) {
                recording.await("the disk to flush the journal", () -> !flush.isBusy());
                recording.truncate(position);
                flush.onCut(position);
            }
            publication = recording.resume();
            LOGGER.info(
                    "journal recording: recordingId={} from sequence={} position={}",
                    recording.recordingId(),
                    sequence + 1,
                    position);
        } finally {
            isBusy = false;
        }
    }

    /** The number of frames that were back pressured since start-up. */
    public long backPressured() {
        return backPressured;
    }

    private void publish(final DirectBuffer buffer, final int offset, final int length, final long positionAfter) {
        long result = publication.offer(buffer, offset, length);
        if (result < 0) {
            if (result == Publication.BACK_PRESSURED) {
                backPressured++;
            }
            result = publishWhenPossible(buffer, offset, length);
        }
        if (result != positionAfter) {
            throw new JournalException("a frame ends at position " + result + " of the journal instead of "
                    + positionAfter + ": this version writes the journal differently from the others");
        }
    }

    private long publishWhenPossible(final DirectBuffer buffer, final int offset, final int length) {
        final long startNs = System.nanoTime();
        boolean isWarned = false;
        idleStrategy.reset();
        while (true) {
            final long result = publication.offer(buffer, offset, length);
            if (result > 0) {
                return result;
            }
            if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                throw new JournalException("the archive no longer records the journal: offer gave "
                        + Publication.errorString(result) + " at sequence " + (sequence + 1) + ", position "
                        + position);
            }
            if (result == Publication.BACK_PRESSURED) {
                checkRecording();
                if (!isWarned && System.nanoTime() - startNs > STALL_WARNING_NS) {
                    isWarned = true;
                    LOGGER.warn(
                            "journal stalled: the archive is slow to record; sequence={} position={} recordedTo={}",
                            sequence,
                            position,
                            recordedPosition());
                }
                idleStrategy.idle();
            }
        }
    }

    private void checkRecording() {
        if (publication != null && (!recording.isActive() || !publication.isConnected())) {
            throw new JournalException("the archive no longer records the journal: it stopped after sequence "
                    + sequence + ", position " + position + "; check the archive's errors and the disk");
        }
    }
}
