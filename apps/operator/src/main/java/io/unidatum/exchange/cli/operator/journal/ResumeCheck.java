package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import org.agrona.DirectBuffer;

/**
 * Forwards the events after a sequence, but only if the journal has the event of that sequence. A reader that is merely
 * told to start after a lost event would continue beyond the gap, and its consumer would keep what never happened.
 */
final class ResumeCheck implements JournalHandler {
    private enum State {
        SEARCHING,
        FOUND,
        LOST
    }

    private final long after;
    private final JournalHandler next;
    private State state;
    private JournalPoint frameEnd;
    private long passedSequence;

    ResumeCheck(final long after, final JournalHandler next) {
        this.after = after;
        this.next = next;
        state = after == 0 ? State.FOUND : State.SEARCHING;
        frameEnd = after == 0 ? JournalPoint.START : null;
    }

    /** The point from which to read, so that the first event is the one to check. */
    JournalPoint startAfter() {
        return JournalPoint.ofSequence(Math.max(0, after - 1));
    }

    boolean isSearching() {
        return state == State.SEARCHING;
    }

    boolean isLost() {
        return state == State.LOST;
    }

    /** The last event that the search has passed. If the sequence is lost, this is the last event before the gap. */
    long passedSequence() {
        return passedSequence;
    }

    /** The end of the frame that holds the sequence; null until it is found. */
    JournalPoint frameEnd() {
        return frameEnd;
    }

    @Override
    public void onPassedOver(final long lastSequence) {
        passedSequence = lastSequence;
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (state == State.FOUND) {
            next.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        } else if (state == State.SEARCHING) {
            state = sequence == after ? State.FOUND : State.LOST;
        }
    }

    @Override
    public void onGap(final long nextSequence) {
        if (state == State.FOUND) {
            next.onGap(nextSequence);
        }
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        if (state == State.FOUND && lastSequence > after) {
            next.onCommandEnd(lastSequence);
        }
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        if (state != State.FOUND) {
            return;
        }
        if (frameEnd == null) {
            frameEnd = new JournalPoint(lastSequence, position, chainHash);
        }
        if (lastSequence > after) {
            next.onFrameEnd(lastSequence, position, chainHash);
        }
    }
}
