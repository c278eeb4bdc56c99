package io.unidatum.exchange.client.journal;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.snapshot.SnapshotHeaderDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Reads service snapshots from one member's archive. Connecting is non-blocking, but each later request blocks for its
 * response. A snapshot recording starts with Aeron's own messages, which are skipped.
 */
final class SnapshotArchive implements ArchiveSession.Listener, AutoCloseable {
    private static final int FRAGMENT_LIMIT = 256;

    /** A complete recording. */
    record Recording(long recordingId, long startPosition, long stopPosition) {}

    /** Parks only briefly at first, because a replay delivers at most one flow-control window during each pause. */
    private final IdleStrategy idle =
            new BackoffIdleStrategy(0, 0, TimeUnit.MICROSECONDS.toNanos(50), TimeUnit.MILLISECONDS.toNanos(1));

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Deque<Recording> recordings = new ArrayDeque<>();
    private final long timeoutNs;
    private final MemberEndpoints member;
    private final Aeron aeron;
    private final ArchiveSession session;
    private final ReplayStream stream;
    private long correlationId = Aeron.NULL_VALUE;
    private boolean hasResponse;
    private ControlResponseCode responseCode;
    private long responseId;
    private String responseMessage;
    private RuntimeException failure;

    SnapshotArchive(final Aeron aeron, final MemberEndpoints member, final String replayHost, final long timeoutNs) {
        this.timeoutNs = timeoutNs;
        this.member = member;
        this.aeron = aeron;
        this.stream = new ReplayStream(aeron, replayHost);
        this.session = new ArchiveSession(aeron, member, replayHost, timeoutNs, this);
    }

    MemberEndpoints member() {
        return member;
    }

    void poll() {
        session.poll();
    }

    boolean isConnected() {
        return session.isConnected();
    }

    /** The complete snapshots, newest first. */
    Deque<Recording> recordings() {
        recordings.clear();
        await("the snapshot list", () -> trackRequest(session.requestRecordings(snapshotStreamId())));
        await("the snapshot list", () -> hasResponse);
        return recordings;
    }

    /**
     * Reads a recording.
     *
     * @param headerOnly true to stop after the snapshot's header.
     * @return null on success, or a description of the problem.
     */
    String read(final Recording recording, final SnapshotDispatcher reader, final boolean headerOnly) {
        await("a replay port", () -> stream.channel() != null);
        final long length = recording.stopPosition() - recording.startPosition();
        await(
                "the replay request to be sent",
                () -> trackRequest(session.requestReplay(
                        recording.recordingId(),
                        recording.startPosition(),
                        length,
                        stream.channel(),
                        ReplayStream.STREAM_ID)));
        await("the replay response", () -> hasResponse);
        if (responseCode != ControlResponseCode.OK) {
            return "its archive refuses to replay: " + responseMessage;
        }
        final long replaySessionId = responseId;
        await("a replay to arrive", () -> stream.image(replaySessionId) != null);
        try {
            return read(stream.image(replaySessionId), recording.stopPosition(), reader, headerOnly);
        } finally {
            session.stopReplay(replaySessionId);
        }
    }

    @Override
    public void onRecording(final long requestId, final RecordingDescriptorDecoder recording) {
        final long stopPosition = recording.stopPosition();
        if (requestId == correlationId
                && stopPosition != AeronArchive.NULL_POSITION
                && stopPosition > recording.startPosition()) {
            recordings.addFirst(new Recording(recording.recordingId(), recording.startPosition(), stopPosition));
        }
    }

    @Override
    public void onResponse(
            final long requestId, final long relevantId, final ControlResponseCode code, final String message) {
        if (requestId == correlationId) {
            hasResponse = true;
            responseCode = code;
            responseId = relevantId;
            responseMessage = message;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(stream, session);
    }

    private static int snapshotStreamId() {
        return ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;
    }

    private String read(
            final Image image, final long stopPosition, final SnapshotDispatcher reader, final boolean headerOnly) {
        failure = null;
        final FragmentAssembler assembler = new FragmentAssembler((buffer, offset, length, fragmentHeader) -> {
            if (failure == null && isExchangeMessage(buffer, offset, length)) {
                try {
                    reader.onMessage(buffer, offset, length);
                } catch (final RuntimeException ex) {
                    failure = ex;
                }
            }
        });
        final StallTimer timer = new StallTimer(timeoutNs, System.nanoTime());
        while (!isRead(reader, headerOnly)) {
            final boolean isOver = image.position() >= stopPosition || image.isClosed();
            aeron.conductorAgentInvoker().invoke();
            session.poll();
            final int fragments = image.poll(assembler, FRAGMENT_LIMIT);
            if (fragments == 0 && isOver) {
                break;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("the loading of the snapshot was interrupted");
            }
            if (timer.isStalled(image.position(), System.nanoTime())) {
                throw timedOut("more snapshot data");
            }
            idle.idle(fragments);
        }
        if (failure instanceof MalformedFrameException) {
            return failure.getMessage();
        }
        if (failure != null) {
            throw new JournalStopException(JournalFault.Kind.HANDLER, "the handler failed: " + failure, failure);
        }
        return isRead(reader, headerOnly) ? null : "the snapshot has no end";
    }

    private boolean isRead(final SnapshotDispatcher reader, final boolean headerOnly) {
        return failure != null || reader.isComplete() || headerOnly && reader.point() != null;
    }

    private boolean isExchangeMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        header.wrap(buffer, offset);
        return header.schemaId() == SnapshotHeaderDecoder.SCHEMA_ID;
    }

    private boolean trackRequest(final long newCorrelationId) {
        correlationId = newCorrelationId;
        hasResponse = false;
        return newCorrelationId != Aeron.NULL_VALUE;
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!condition.getAsBoolean()) {
            aeron.conductorAgentInvoker().invoke();
            session.poll();
            if (System.nanoTime() - deadlineNs > 0) {
                throw timedOut(what);
            }
            idle.idle();
        }
    }

    private IllegalStateException timedOut(final String what) {
        return new IllegalStateException(
                "member " + member.memberId() + " timed out waiting for " + what + " at " + member.archiveControl());
    }
}
