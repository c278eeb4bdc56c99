package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import org.agrona.DirectBuffer;

/** Forwards the journal up to the end of the frame that contains a given sequence, and tracks the point reached. */
final class BoundedJournalHandler implements JournalHandler {
    private final JournalHandler next;
    private final long until;
    private JournalPoint point = JournalPoint.START;
    private boolean isReached;
    private boolean hasLastEvent;

    BoundedJournalHandler(final JournalHandler next, final long until) {
        this.next = next;
        this.until = until;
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
        if (!isReached) {
            hasLastEvent |= sequence == until;
            next.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        }
    }

    @Override
    public void onGap(final long nextSequence) {
        if (!isReached) {
            next.onGap(nextSequence);
        }
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        if (!isReached) {
            next.onCommandEnd(lastSequence);
        }
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        if (!isReached) {
            next.onFrameEnd(lastSequence, position, chainHash);
            point = new JournalPoint(lastSequence, position, chainHash);
            isReached = lastSequence >= until;
        }
    }

    boolean isReached() {
        return isReached;
    }

    /** Whether the event at the limit was forwarded. The limit may lie in the gap that a restore leaves. */
    boolean hasLastEvent() {
        return hasLastEvent;
    }

    long sequence() {
        return point.sequence();
    }

    JournalPoint point() {
        return point;
    }
}
