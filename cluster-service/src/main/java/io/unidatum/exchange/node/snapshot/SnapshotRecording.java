package io.unidatum.exchange.node.snapshot;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.unidatum.exchange.engine.SnapshotSink;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;

/** One of a snapshot's two recordings, in the same form as Aeron writes it. Blocks; confined to one thread. */
final class SnapshotRecording implements SnapshotSink, AutoCloseable {
    private static final String CHANNEL = ClusteredServiceContainer.Configuration.SNAPSHOT_CHANNEL_DEFAULT;

    /**
     * The number of bytes written per burst. It is small because the archive records the Raft log on the same thread,
     * and a large flush would delay the log.
     */
    private static final int BURST_LENGTH = 256 * 1024;

    /**
     * The interval between bursts. It limits a snapshot to about 33 MB/s, which leaves disk bandwidth and CPU time for
     * commands.
     */
    private static final long BURST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(8);

    private final AeronArchive archive;
    private final CountersReader counters;
    private final ExclusivePublication publication;
    private final SnapshotWait wait;
    private final boolean isPaced;
    private long recordingId = Aeron.NULL_VALUE;
    private boolean isKept;
    private int counterId;
    private long recordedPosition;
    private long burstBeginNs = System.nanoTime();

    SnapshotRecording(final AeronArchive archive, final int streamId, final SnapshotWait wait, final boolean isPaced) {
        this.archive = archive;
        this.wait = wait;
        this.isPaced = isPaced;
        counters = archive.context().aeron().countersReader();
        publication = archive.context().aeron().addExclusivePublication(CHANNEL, streamId);
    }

    /** Starts the recording and writes the given messages, which hold Aeron's own state. */
    void start(final List<DirectBuffer> messages) {
        archive.startRecording(
                ChannelUri.addSessionId(CHANNEL, publication.sessionId()),
                publication.streamId(),
                SourceLocation.LOCAL,
                true);
        await(
                "the recording to start",
                () -> findCounterId() != CountersReader.NULL_COUNTER_ID && publication.isConnected());
        counterId = findCounterId();
        recordingId = RecordingPos.getRecordingId(counters, counterId);
        messages.forEach(message -> onMessage(message, 0, message.capacity()));
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        wait.checkRunning();
        if (!offer(buffer, offset, length)) {
            await("the archive to record", () -> offer(buffer, offset, length));
        }
        if (isPaced && publication.position() - recordedPosition >= BURST_LENGTH) {
            awaitRecorded();
            LockSupport.parkNanos(burstBeginNs + BURST_INTERVAL_NS - System.nanoTime());
            burstBeginNs = System.nanoTime();
        }
    }

    /** Waits until the archive has recorded all messages, at its sync level, and has stopped the recording. */
    void finish() {
        awaitRecorded();
        stop();
    }

    /** Keeps the recording beyond {@link #close}, and returns its id. */
    long keep() {
        isKept = true;
        return recordingId;
    }

    /** Deletes the recording unless it is kept. A node that is stopping leaves that to later trimming. */
    @Override
    public void close() {
        try (publication) {
            if (!isKept && recordingId != Aeron.NULL_VALUE && wait.isRunning()) {
                stop();
                archive.purgeRecording(recordingId);
            }
        }
    }

    private void awaitRecorded() {
        final long end = publication.position();
        await("the archive to record", () -> {
            if (!RecordingPos.isActive(counters, counterId, recordingId)) {
                throw new IllegalStateException("the archive no longer records it");
            }
            return counters.getCounterValue(counterId) >= end;
        });
        recordedPosition = end;
    }

    private void stop() {
        archive.tryStopRecordingByIdentity(recordingId);
        await("the recording to stop", () -> archive.getStopPosition(recordingId) != AeronArchive.NULL_POSITION);
    }

    private boolean offer(final DirectBuffer buffer, final int offset, final int length) {
        final long result = publication.offer(buffer, offset, length);
        if (result < 0 && result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
            throw new IllegalStateException("the archive no longer records it: " + Publication.errorString(result));
        }
        return result > 0;
    }

    private int findCounterId() {
        return RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
    }

    private void await(final String what, final BooleanSupplier condition) {
        wait.until(what, () -> {
            archive.checkForErrorResponse();
            return condition.getAsBoolean();
        });
    }
}
