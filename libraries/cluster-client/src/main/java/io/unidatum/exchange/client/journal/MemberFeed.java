package io.unidatum.exchange.client.journal;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Reads one member's journal: connects to its archive, locates the recording and start position, and follows a replay
 * from there. A feed never reconnects; once it is lost, {@link #problem()} gives the reason. While it is suspended, it
 * replays nothing and only watches how far the member has recorded. Single-threaded and non-blocking.
 */
final class MemberFeed implements ArchiveSession.Listener, AutoCloseable {
    private static final long BEHIND_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int PROBES_PER_TIMEOUT = 4;
    private static final long CATCH_UP_LENGTH = 1024 * 1024;

    private enum State {
        CONNECTING,
        LISTING,
        SIZING,
        BEHIND,
        REPLAY_WANTED,
        REPLAY_REQUESTED,
        PROBING,
        FOLLOWING,
        SUSPENDED,
        LOST
    }

    private final JournalReaderContext ctx;
    private final MemberEndpoints member;
    private final JournalMerge merge;
    private final FrameChain begin = new FrameChain();
    private final FrameChain chain = new FrameChain();
    private final FrameReader probedFrame = new FrameReader();
    private final ControlledFragmentHandler frameHandler = this::onFrame;
    private final ControlledFragmentHandler probeHandler = this::onProbe;
    private final Aeron aeron;
    private final ArchiveSession session;
    private ReplayStream stream;
    private State state = State.CONNECTING;
    private long deadlineNs;
    private long retryNs;
    private long correlationId = Aeron.NULL_VALUE;
    private long recordingId = Aeron.NULL_VALUE;
    private long startPosition;
    private String layoutProblem = "";
    private long recordedPosition = Aeron.NULL_VALUE;
    private TermSearch search;
    private long replayPosition;
    private long replaySessionId = Aeron.NULL_VALUE;
    private int invalidPositions;
    private Image image;
    private int polledEvents;
    private long lastResponseNs;
    private long lastPollNs;
    private long nowNs;
    private boolean isHeld;
    private boolean shouldSuspend;
    private boolean hasFollowed;
    private boolean isTrimmed;
    private String problem = "";
    private JournalStopException stop;

    MemberFeed(
            final JournalReaderContext ctx,
            final MemberEndpoints member,
            final Aeron aeron,
            final JournalMerge merge,
            final long nowNs) {
        this.ctx = ctx;
        this.member = member;
        this.aeron = aeron;
        this.merge = merge;
        this.nowNs = nowNs;
        this.stream = new ReplayStream(aeron, ctx.replayHost);
        this.session = new ArchiveSession(aeron, member, ctx.replayHost, ctx.connectTimeoutNs, this);
        enter(State.CONNECTING);
    }

    MemberEndpoints member() {
        return member;
    }

    /** Whether the feed's first replay has arrived, and the feed has not been lost since. */
    boolean isFollowing() {
        return hasFollowed && state != State.LOST;
    }

    boolean isLost() {
        return state == State.LOST;
    }

    /** Whether the feed has a large backlog, or is connected but has not started its replay yet. */
    boolean isCatchingUp() {
        return switch (state) {
            case CONNECTING, BEHIND, SUSPENDED, LOST -> false;
            case FOLLOWING -> recordedPosition - merge.delivered().position() > CATCH_UP_LENGTH;
            default -> true;
        };
    }

    /** Delays the start of reading after connecting, while another feed is catching up. */
    void hold(final boolean shouldWait) {
        isHeld = shouldWait;
    }

    /** Ends the replay while live frames make it unnecessary, and then starts another from the reader's position. */
    void suspend(final boolean isUnnecessary) {
        shouldSuspend = isUnnecessary;
    }

    /** Whether the feed was lost because the recording begins after the start point. */
    boolean isTrimmed() {
        return isTrimmed;
    }

    /** The reason that the feed is lost or waiting; empty while healthy. */
    String problem() {
        return problem;
    }

    /** The member's last reported recording position; NULL_VALUE if unknown. */
    long recordedPosition() {
        return recordedPosition;
    }

    /**
     * Runs one duty cycle.
     *
     * @throws JournalStopException if the reader must stop.
     */
    int poll(final long now) {
        nowNs = now;
        int work = 0;
        try {
            work += pollSession();
            work += step();
        } catch (final JournalStopException ex) {
            throw ex;
        } catch (final RuntimeException ex) {
            lose(String.valueOf(ex.getMessage()));
            work++;
        }
        if (stop != null) {
            throw stop;
        }
        if (!isSteady() && state != State.LOST && nowNs - deadlineNs > 0) {
            lose(problem.isEmpty() ? "no response from the archive at " + member.archiveControl() : problem);
        }
        return work;
    }

    @Override
    public void onRecording(final long requestId, final RecordingDescriptorDecoder recording) {
        if (state == State.LISTING && requestId == correlationId) {
            recordingId = recording.recordingId();
            startPosition = recording.startPosition();
            layoutProblem = recording.initialTermId() == JournalLayout.INITIAL_TERM_ID
                            && recording.termBufferLength() == JournalLayout.TERM_LENGTH
                    ? ""
                    : "recording " + recordingId + " does not have the journal's layout: initial term "
                            + recording.initialTermId() + ", term length " + recording.termBufferLength();
        }
    }

    @Override
    public void onResponse(
            final long requestId, final long relevantId, final ControlResponseCode code, final String message) {
        if (requestId != correlationId) {
            return;
        }
        correlationId = Aeron.NULL_VALUE;
        switch (state) {
            case LISTING -> onListed();
            case SIZING -> onRecordedPosition(code, relevantId, message);
            case REPLAY_REQUESTED -> onReplayResponse(code, relevantId, message);
            case FOLLOWING, SUSPENDED -> {
                lastResponseNs = nowNs;
                if (code == ControlResponseCode.OK) {
                    recordedPosition = relevantId;
                }
            }
            default -> {}
        }
    }

    @Override
    public void close() {
        stopReplay();
        CloseHelper.quietCloseAll(stream, session);
    }

    /** A liveness check that brings no news is not counted as work, so that the thread goes on resting. */
    private int pollSession() {
        final boolean wasSteady = isSteady();
        final long positionBefore = recordedPosition;
        final int work = session.poll();
        return wasSteady && recordedPosition == positionBefore ? 0 : work;
    }

    private boolean isSteady() {
        return state == State.FOLLOWING || state == State.SUSPENDED;
    }

    private void stopReplay() {
        final long stopped = replaySessionId;
        replaySessionId = Aeron.NULL_VALUE;
        try {
            if (stopped != Aeron.NULL_VALUE) {
                session.stopReplay(stopped);
            }
        } catch (final RuntimeException ignored) {
            // The replay ended when the archive connection closed, so there is nothing to stop.
            return;
        }
    }

    private int step() {
        switch (state) {
            case CONNECTING:
                if (session.isConnected() && isHeld) {
                    deadlineNs = nowNs + ctx.connectTimeoutNs;
                } else if (session.isConnected()) {
                    // Fix the start point now. A lagging member might never reach one that the other feed keeps
                    // advancing.
                    begin.set(merge.delivered());
                    enter(State.LISTING);
                }
                return 0;
            case LISTING:
                if (correlationId == Aeron.NULL_VALUE) {
                    recordingId = Aeron.NULL_VALUE;
                    correlationId = session.requestRecordings(JournalLayout.STREAM_ID);
                }
                return 0;
            case SIZING:
                if (correlationId == Aeron.NULL_VALUE) {
                    correlationId = session.requestRecordedPosition(recordingId);
                    // Count the request as work, which wakes the driver's thread to send it.
                    return correlationId == Aeron.NULL_VALUE ? 0 : 1;
                }
                return 0;
            case BEHIND:
                if (nowNs - retryNs > 0) {
                    state = State.SIZING;
                }
                return 0;
            case REPLAY_WANTED:
                if (stream.channel() != null) {
                    requestReplay();
                }
                return state == State.REPLAY_REQUESTED ? 1 : 0;
            case PROBING:
                return probe();
            case FOLLOWING:
                return shouldSuspend && image != null ? onSuspended() : follow();
            case SUSPENDED:
                return watch();
            default:
                return 0;
        }
    }

    private void onListed() {
        if (recordingId == Aeron.NULL_VALUE) {
            lose("its archive has no journal yet");
        } else if (!layoutProblem.isEmpty()) {
            lose(layoutProblem);
        } else {
            enter(State.SIZING);
        }
    }

    private void onRecordedPosition(final ControlResponseCode code, final long position, final String message) {
        if (code != ControlResponseCode.OK) {
            lose("its archive did not return the recorded position: " + code + " " + message);
            return;
        }
        recordedPosition = position;
        if (begin.isPositionKnown()) {
            if (begin.position() < startPosition) {
                onTrimmed("position " + startPosition);
            } else if (begin.position() > recordedPosition) {
                waitForMore();
            } else {
                replayFrom(begin.position());
            }
        } else if (recordedPosition == startPosition) {
            waitForMore();
        } else {
            search = new TermSearch(startPosition, recordedPosition, begin.sequence() + 1);
            replayFrom(search.probePosition());
        }
    }

    private void waitForMore() {
        problem = "its journal ends at position " + recordedPosition + ", before " + begin;
        retryNs = nowNs + BEHIND_RETRY_NS;
        state = State.BEHIND;
    }

    private void onTrimmed(final String beginning) {
        isTrimmed = true;
        lose("its journal begins at " + beginning + ", after " + begin);
    }

    private void replayFrom(final long position) {
        replayPosition = position;
        replaySessionId = Aeron.NULL_VALUE;
        enter(State.REPLAY_WANTED);
    }

    private void requestReplay() {
        final long length = search == null ? Long.MAX_VALUE : JournalLayout.MTU_LENGTH;
        correlationId =
                session.requestReplay(recordingId, replayPosition, length, stream.channel(), ReplayStream.STREAM_ID);
        if (correlationId != Aeron.NULL_VALUE) {
            state = State.REPLAY_REQUESTED;
        }
    }

    private void onReplayResponse(final ControlResponseCode code, final long relevantId, final String message) {
        if (code == ControlResponseCode.OK) {
            replaySessionId = relevantId;
            image = null;
            if (search == null) {
                chain.set(begin);
                lastResponseNs = nowNs;
                lastPollNs = nowNs;
            }
            enter(search == null ? State.FOLLOWING : State.PROBING);
        } else if (relevantId != ArchiveException.INVALID_POSITION) {
            lose("its archive refuses to replay: " + message);
        } else if (replayPosition == recordedPosition) {
            // The recording is stopped, and there is nothing more to read.
            waitForMore();
        } else if (++invalidPositions == 1) {
            // The recording may have been purged or truncated since it was listed.
            enter(State.LISTING);
        } else {
            stop = new JournalStopException(
                    JournalFault.Kind.DIVERGED,
                    "no frame begins in its journal at position " + replayPosition + ", up to which " + begin
                            + " was read: " + message);
        }
    }

    private int probe() {
        if (image == null) {
            image = stream.image(replaySessionId);
        }
        return image == null ? 0 : image.controlledPoll(probeHandler, 1);
    }

    private Action onProbe(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        try {
            probedFrame.wrapHeader(buffer, offset, length);
            search.onFirstSequence(probedFrame.firstSequence());
        } catch (final MalformedFrameException ex) {
            stop = new JournalStopException(
                    JournalFault.Kind.MALFORMED, "at position " + replayPosition + ": " + ex.getMessage(), ex);
            return Action.ABORT;
        }
        if (search.isTooLate()) {
            onTrimmed("sequence " + probedFrame.firstSequence());
        } else {
            final long position = search.probePosition();
            if (search.isDone()) {
                search = null;
            }
            replayFrom(position);
        }
        return Action.BREAK;
    }

    private int follow() {
        if (image == null) {
            image = stream.image(replaySessionId);
            if (image == null) {
                if (nowNs - deadlineNs > 0) {
                    lose("its archive accepted a replay that did not arrive at " + stream.channel());
                }
                return 0;
            }
            problem = "";
            invalidPositions = 0;
            hasFollowed = true;
        }
        polledEvents = 0;
        final int work = image.controlledPoll(frameHandler, ctx.eventLimit);
        if (work == 0 && (image.isClosed() || image.isEndOfStream())) {
            lose("its replay has ended: the node stopped or cannot be reached");
            return 1;
        }
        checkLiveness();
        return work;
    }

    private int onSuspended() {
        stopReplay();
        // The driver keeps an image until it has been read to its end, or its subscription is closed.
        stream.close();
        stream = new ReplayStream(aeron, ctx.replayHost);
        image = null;
        state = State.SUSPENDED;
        return 1;
    }

    private int watch() {
        if (shouldSuspend) {
            checkLiveness();
            return 0;
        }
        begin.set(merge.delivered());
        enter(State.SIZING);
        return step();
    }

    /** Requests the recorded position periodically, as a liveness check that also works while the journal is idle. */
    private void checkLiveness() {
        final long intervalNs = ctx.silenceTimeoutNs / PROBES_PER_TIMEOUT;
        if (nowNs - lastPollNs > intervalNs) {
            // This thread stalled, so do not count the elapsed time against the archive.
            lastResponseNs = nowNs;
        }
        lastPollNs = nowNs;
        if (nowNs - lastResponseNs > ctx.silenceTimeoutNs) {
            lose("its archive has stopped responding");
        } else if (correlationId == Aeron.NULL_VALUE && nowNs - lastResponseNs > intervalNs) {
            correlationId = session.requestRecordedPosition(recordingId);
        }
    }

    private Action onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (merge.isFull()) {
            return Action.ABORT;
        }
        try {
            if ((header.flags() & FrameDescriptor.UNFRAGMENTED) != FrameDescriptor.UNFRAGMENTED) {
                throw new JournalStopException(
                        JournalFault.Kind.MALFORMED, "a fragmented frame ends at position " + header.position());
            }
            polledEvents += merge.onFrame(chain, buffer, offset, length, header.position());
            return polledEvents < ctx.eventLimit ? Action.CONTINUE : Action.BREAK;
        } catch (final JournalStopException ex) {
            stop = ex;
            return Action.ABORT;
        }
    }

    private void enter(final State newState) {
        state = newState;
        correlationId = Aeron.NULL_VALUE;
        deadlineNs = nowNs + ctx.connectTimeoutNs;
    }

    /** Marks the feed as lost. */
    void lose(final String reason) {
        problem = reason;
        state = State.LOST;
    }
}
