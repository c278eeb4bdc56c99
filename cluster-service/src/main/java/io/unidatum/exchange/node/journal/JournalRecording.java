package io.unidatum.exchange.node.journal;

import static io.aeron.archive.client.AeronArchive.NULL_POSITION;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.codecs.RecordingSignal;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.protocol.JournalLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * Finds, truncates, starts, extends and monitors the event journal's recording in the local archive. Confined to the
 * service's thread.
 */
public final class JournalRecording implements AutoCloseable {
    public static final int CONTROL_RESPONSE_STREAM_ID = JournalLayout.STREAM_ID + 2;
    private static final long NONE = Aeron.NULL_VALUE;

    private final Aeron aeron;
    private final AeronArchive archive;
    private final IdleStrategy idleStrategy;
    private final long timeoutNs;
    private final CountersReader counters;
    private long recordingId = NONE;
    private RecordingExtent extent;
    private long startPosition;
    private long stopPosition;
    private int counterId = CountersReader.NULL_COUNTER_ID;
    private boolean deleted;
    private Throwable archiveError;

    public JournalRecording(
            final AeronArchive.Context archiveContext, final IdleStrategy idleStrategy, final long timeoutNs) {
        this.idleStrategy = idleStrategy;
        this.timeoutNs = timeoutNs;
        final ErrorHandler reporter = archiveContext.errorHandler();
        archive = AeronArchive.connect(archiveContext
                .clone()
                .errorHandler(error -> {
                    archiveError = error;
                    if (reporter != null) {
                        reporter.onError(error);
                    }
                })
                .controlResponseStreamId(CONTROL_RESPONSE_STREAM_ID)
                .recordingSignalConsumer((session, correlation, recording, subscription, position, signal) -> {
                    deleted |= signal == RecordingSignal.DELETE && recording == recordingId;
                }));
        aeron = archive.context().aeron();
        counters = aeron.countersReader();
    }

    /**
     * Finds the recording that an earlier run left.
     *
     * @return false if there is none.
     * @throws JournalException if there are several, or it does not match {@link JournalLayout}.
     */
    boolean find() {
        final List<String> wrong = new ArrayList<>();
        final int count = archive.listRecordingsForUri(
                0,
                Integer.MAX_VALUE,
                "aeron:ipc",
                JournalLayout.STREAM_ID,
                (control,
                        correlation,
                        id,
                        t0,
                        t1,
                        start,
                        stop,
                        initialTermId,
                        segment,
                        term,
                        mtu,
                        session,
                        s,
                        c,
                        o,
                        i) -> {
                    recordingId = id;
                    extent = new RecordingExtent(id, s, c, start, stop, initialTermId, term, segment);
                    startPosition = start;
                    stopPosition = stop;
                    if (term != JournalLayout.TERM_LENGTH
                            || mtu != JournalLayout.MTU_LENGTH
                            || initialTermId != JournalLayout.INITIAL_TERM_ID) {
                        wrong.add("recording " + id + " has term length " + term + ", MTU " + mtu + ", initial term id "
                                + initialTermId);
                    }
                });
        if (count > 1) {
            throw new JournalException("the archive holds " + count + " recordings of the event journal where there"
                    + " must be one: restore this node's data folder from a backup or start it on an empty one");
        }
        if (!wrong.isEmpty()) {
            throw new JournalException("the event journal is not laid out as this version needs it: " + wrong.get(0));
        }
        if (count == 1 && stopPosition == NULL_POSITION) {
            await("the archive to stop the last run's recording of the journal", () -> {
                stopPosition = archive.getStopPosition(recordingId);
                return stopPosition != NULL_POSITION;
            });
        }
        return count == 1;
    }

    /** The position of the first recorded frame, in bytes. */
    long startPosition() {
        return startPosition;
    }

    /** The byte position at which the previous run's recording ends. */
    long stopPosition() {
        return stopPosition;
    }

    /** Describes the journal's segment files. Its positions date from when the recording was found or created. */
    RecordingExtent extent() {
        return extent;
    }

    long recordingId() {
        return recordingId;
    }

    /** Starts reading the recorded frames from a position up to the stop position. */
    RecordedTail tail(final long position) {
        return new RecordedTail(aeron, archive, recordingId, position, stopPosition, idleStrategy, timeoutNs);
    }

    /** Truncates the recording. Active replays are stopped first; their readers can continue from another node. */
    void truncate(final long position) {
        deleted = false;
        await("the replays of the journal to end, so that it can be cut back", () -> {
            archive.stopAllReplays(recordingId);
            try {
                archive.truncateRecording(recordingId, position);
                return true;
            } catch (final ArchiveException ex) {
                if (ex.errorCode() == ArchiveException.ACTIVE_RECORDING) {
                    return false;
                }
                throw ex;
            }
        });
        await("the archive to delete what was cut off the journal", () -> {
            archive.pollForRecordingSignals();
            return deleted;
        });
        stopPosition = position;
    }

    /**
     * Opens the journal's publication and starts recording it. An existing recording is extended from its stop
     * position; otherwise a new one starts at position 0.
     *
     * @return the connected publication, at the stop position.
     */
    public ExclusivePublication resume() {
        final String channel = new ChannelUriStringBuilder()
                .media("ipc")
                .alias(JournalLayout.ALIAS)
                .mtu(JournalLayout.MTU_LENGTH)
                .sparse(true)
                .initialPosition(stopPosition, JournalLayout.INITIAL_TERM_ID, JournalLayout.TERM_LENGTH)
                .build();
        final ExclusivePublication publication = aeron.addExclusivePublication(channel, JournalLayout.STREAM_ID);
        final String recorded =
                ChannelUri.addSessionId("aeron:ipc?alias=" + JournalLayout.ALIAS, publication.sessionId());
        if (recordingId == NONE) {
            archive.startRecording(recorded, JournalLayout.STREAM_ID, SourceLocation.LOCAL, true);
        } else {
            archive.extendRecording(recordingId, recorded, JournalLayout.STREAM_ID, SourceLocation.LOCAL, true);
        }
        await("the archive to record the journal", () -> {
            archive.checkForErrorResponse();
            counterId = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
            return counterId != CountersReader.NULL_COUNTER_ID && publication.isConnected();
        });
        recordingId = RecordingPos.getRecordingId(counters, counterId);
        if (extent == null) {
            extent = RecordingCopy.list(archive).stream()
                    .filter(recording -> recording.recordingId() == recordingId)
                    .findFirst()
                    .orElseThrow();
        }
        if (publication.position() != stopPosition) {
            throw new JournalException("the journal's publication begins at position " + publication.position()
                    + " instead of " + stopPosition);
        }
        return publication;
    }

    /** Whether the archive is recording the journal now. */
    boolean isActive() {
        return RecordingPos.isActive(counters, counterId, recordingId);
    }

    /** The position up to which the archive has recorded the live journal; NULL_POSITION if it is not recording. */
    long recordedPosition() {
        final long recorded = counters.getCounterValue(counterId);
        return isActive() ? recorded : NULL_POSITION;
    }

    /** Polls the control session, which also satisfies the archive's liveness checks. */
    public void poll() {
        archive.checkForErrorResponse();
    }

    @Override
    public void close() {
        archive.close();
    }

    void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        archiveError = null;
        idleStrategy.reset();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new JournalException(
                        "gave up after " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) + " s of waiting for " + what);
            }
            if (archiveError != null) {
                throw new JournalException("while waiting for " + what + ": " + archiveError.getMessage());
            }
            idleStrategy.idle();
        }
    }
}
