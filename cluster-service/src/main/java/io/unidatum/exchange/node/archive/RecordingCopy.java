package io.unidatum.exchange.node.archive;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.archive.codecs.RecordingSignal;
import io.aeron.archive.status.RecordingPos;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;

/**
 * Copies recordings from a remote archive into the local one, one at a time, using archive replication. The source
 * verifies each frame's checksum as it reads. Methods block; confined to one thread.
 */
public final class RecordingCopy implements AutoCloseable {
    /** The destination id that makes a copy create a new recording. */
    public static final long NEW = Aeron.NULL_VALUE;

    private static final int RESPONSE_STREAM_ID = JournalLayout.STREAM_ID + 5;
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final String LOCAL_CONTROL = "aeron:ipc?term-length=64k";

    private final BooleanSupplier isCancelled;
    private final Aeron aeron;
    private final AeronArchive archive;
    private long replicationId = Aeron.NULL_VALUE;
    private long copyId;
    private boolean isEnded;

    /** Connects to the local archive. */
    public RecordingCopy(final String aeronDirectoryName, final BooleanSupplier isCancelled) {
        this.isCancelled = isCancelled;
        aeron = Aeron.connect(new Aeron.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(aeronDirectoryName)
                // Rethrow exceptions from fragment handlers. By default Aeron only prints them, so a failed check would
                // go unnoticed.
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .clientName("copy"));
        try {
            archive = AeronArchive.connect(new AeronArchive.Context()
                    .aeron(aeron)
                    .ownsAeronClient(false)
                    .controlRequestChannel(LOCAL_CONTROL)
                    .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                    .controlResponseChannel(LOCAL_CONTROL)
                    .controlResponseStreamId(RESPONSE_STREAM_ID)
                    .recordingSignalConsumer((session, correlationId, recordingId, subscription, position, signal) ->
                            onSignal(correlationId, recordingId, signal)));
        } catch (final RuntimeException ex) {
            aeron.close();
            throw ex;
        }
    }

    /** A client of the local archive. */
    public AeronArchive local() {
        return archive;
    }

    /** Connects to another member's archive. The caller must close the returned client. */
    public AeronArchive connect(final String control, final String localHost) {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .controlRequestChannel(remoteChannel(control))
                .controlResponseChannel("aeron:udp?endpoint=" + localHost + ":0"));
    }

    /** All recordings of an archive, by ascending id. */
    public static List<RecordingExtent> list(final AeronArchive archive) {
        final List<RecordingExtent> found = new ArrayList<>();
        archive.listRecordings(
                0,
                Integer.MAX_VALUE,
                (c, r, id, t0, t1, start, stop, initialTermId, segment, term, mtu, session, stream, channel, o, s) ->
                        found.add(new RecordingExtent(id, stream, channel, start, stop, initialTermId, term, segment)));
        return found;
    }

    /**
     * Copies a recording up to a position, or extends a partial copy.
     *
     * @param destinationId the id of the local recording, or {@link #NEW}.
     * @throws IllegalStateException if the copy does not reach the stop position.
     * @throws CancellationException if the copy is cancelled.
     */
    public long copy(final String control, final long recordingId, final long destinationId, final long stopPosition) {
        if (destinationId != NEW && archive.getStopPosition(destinationId) >= stopPosition) {
            return destinationId;
        }
        begin(control, recordingId, destinationId, stopPosition);
        awaitEnd(recordingId, control);
        final long end = awaitStopped(recordingId);
        if (end != stopPosition) {
            throw new IllegalStateException("recording " + recordingId + " of " + control + " could be copied up to "
                    + end + " only, not to " + stopPosition);
        }
        return copyId;
    }

    /** Starts extending a local copy continuously as the source recording grows; see {@link #stop}. */
    public void follow(final String control, final long recordingId, final long destinationId) {
        begin(control, recordingId, destinationId, AeronArchive.NULL_POSITION);
    }

    /** Whether the replication is still running. */
    public boolean isFollowing() {
        while (!isEnded && archive.pollForRecordingSignals() > 0) {
            checkNotCancelled();
        }
        return !isEnded;
    }

    /** Stops any replication into a local recording and returns the recording's stop position. */
    public long stop(final long recordingId) {
        if (replicationId != Aeron.NULL_VALUE) {
            archive.tryStopReplication(replicationId);
        }
        archive.tryStopRecordingByIdentity(recordingId);
        copyId = recordingId;
        return awaitStopped(recordingId);
    }

    /** Deletes every recording in the local archive. */
    public void discardAll() {
        for (final RecordingExtent recording : list(archive)) {
            discard(recording.recordingId());
        }
    }

    /** Deletes a recording, after stopping any replication into it. */
    public void discard(final long recordingId) {
        stop(recordingId);
        archive.purgeRecording(recordingId);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(archive, aeron);
    }

    private void begin(final String control, final long recordingId, final long destinationId, final long stop) {
        copyId = destinationId;
        isEnded = false;
        replicationId = Aeron.NULL_VALUE;
        replicationId = archive.replicate(
                recordingId,
                AeronArchive.Configuration.controlStreamId(),
                remoteChannel(control),
                new ReplicationParams().dstRecordingId(destinationId).stopPosition(stop));
    }

    private void awaitEnd(final long recordingId, final String control) {
        long seen = 0;
        long deadlineNs = System.nanoTime() + STALL_NS;
        while (!isEnded) {
            if (archive.pollForRecordingSignals() > 0) {
                continue;
            }
            final long position = recordedPosition();
            if (position > seen) {
                seen = position;
                deadlineNs = System.nanoTime() + STALL_NS;
            }
            if (isCancelled.getAsBoolean() || System.nanoTime() - deadlineNs > 0) {
                archive.tryStopReplication(replicationId);
                checkNotCancelled();
                throw new IllegalStateException(
                        "the copy of recording " + recordingId + " of " + control + " has stalled at position " + seen);
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }

    private long awaitStopped(final long recordingId) {
        final long deadlineNs = System.nanoTime() + STALL_NS;
        if (copyId == NEW) {
            throw new IllegalStateException("recording " + recordingId + " could not be copied");
        }
        while (true) {
            final long stop = archive.getStopPosition(copyId);
            if (stop != AeronArchive.NULL_POSITION) {
                return stop;
            }
            checkNotCancelled();
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("the archive does not finish the copy of recording " + recordingId);
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }

    /** Returns the position that the running copy has written, or 0 if none is running. */
    public long recordedPosition() {
        final CountersReader counters = aeron.countersReader();
        final int counterId = copyId == NEW
                ? CountersReader.NULL_COUNTER_ID
                : RecordingPos.findCounterIdByRecording(counters, copyId, archive.archiveId());
        return counterId == CountersReader.NULL_COUNTER_ID ? 0 : counters.getCounterValue(counterId);
    }

    private void checkNotCancelled() {
        if (isCancelled.getAsBoolean()) {
            throw new CancellationException("the copy was cancelled");
        }
    }

    private void onSignal(final long correlationId, final long recordingId, final RecordingSignal signal) {
        if (correlationId != replicationId && replicationId != Aeron.NULL_VALUE) {
            return;
        }
        if (signal == RecordingSignal.REPLICATE) {
            copyId = recordingId;
        } else if (signal == RecordingSignal.REPLICATE_END) {
            isEnded = true;
        }
    }

    private static String remoteChannel(final String control) {
        return "aeron:udp?endpoint=" + control;
    }
}
