package io.unidatum.exchange.client.journal;

import static io.unidatum.exchange.client.journal.JournalFault.Kind.DIVERGED;
import static io.unidatum.exchange.client.journal.JournalFault.Kind.HANDLER;
import static io.unidatum.exchange.client.journal.JournalFault.Kind.MALFORMED;

import org.agrona.DirectBuffer;

/**
 * Merges the frames of several feeds into one event stream. A frame is delivered from whichever feed has it first;
 * copies from other feeds are only verified. Each feed must form a valid hash chain, and must match the delivered chain
 * whenever it reaches the same position. Because the hash covers all earlier frames, that one comparison verifies the
 * whole history.
 *
 * <p>Independent of Aeron, single-threaded and allocation free.
 */
final class JournalMerge {
    private final JournalHandler handler;
    private final FrameReader frame = new FrameReader();
    private final FrameChain delivered = new FrameChain();
    private long lastFrameTime;

    JournalMerge(final JournalPoint startAfter, final JournalHandler handler) {
        this.handler = handler;
        this.delivered.set(startAfter);
    }

    /** The point up to which events have been delivered. */
    FrameChain delivered() {
        return delivered;
    }

    /** Time of the last delivered frame; 0 if there is none. */
    long lastFrameTime() {
        return lastFrameTime;
    }

    /** Whether feeds must keep their next frame back; see {@link JournalHandler#isFull}. */
    boolean isFull() {
        return handler.isFull();
    }

    /**
     * Processes a feed's next frame.
     *
     * @param feed the feed's progress, initialised from {@link #delivered} when the feed starts.
     * @param length in bytes.
     * @return the number of events in the frame.
     * @throws JournalStopException if the frame is malformed or breaks the chain, or if the handler throws.
     */
    int onFrame(
            final FrameChain feed,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long endPosition) {
        final long startPosition = endPosition - FrameChain.alignedLength(length);
        try {
            frame.wrapHeader(buffer, offset, length);
            // The hash suffices to verify a frame that is not delivered, which saves unpacking it.
            if (frame.lastSequence() > delivered.sequence()) {
                frame.readEvents();
            }
        } catch (final MalformedFrameException ex) {
            throw new JournalStopException(MALFORMED, "at position " + startPosition + ": " + ex.getMessage(), ex);
        }
        requireNext(feed, startPosition, length);

        final long lastSequence = frame.lastSequence();
        if (!delivered.isPositionKnown()) {
            feed.set(lastSequence, endPosition, frame.chainHashAfter());
            if (lastSequence <= delivered.sequence()) {
                handler.onPassedOver(lastSequence);
            }
            if (lastSequence >= delivered.sequence()) {
                deliver(feed);
            }
        } else if (endPosition > delivered.position()) {
            requireSameHistory(feed);
            feed.set(lastSequence, endPosition, frame.chainHashAfter());
            deliver(feed);
        } else {
            feed.set(lastSequence, endPosition, frame.chainHashAfter());
            if (endPosition == delivered.position()) {
                requireSameHistory(feed);
            }
        }
        return frame.count();
    }

    private void requireNext(final FrameChain feed, final long startPosition, final int length) {
        if (!feed.isPositionKnown()) {
            // The position came from a search, so the chain starts with this frame.
            feed.set(frame.firstSequence() - 1, startPosition, frame.chainHash());
        }
        if (!feed.isNextFrameAt(startPosition, length)
                || !frame.follows(feed.sequence())
                || frame.chainHash() != feed.chainHash()) {
            throw new JournalStopException(
                    DIVERGED,
                    "the frame at position " + startPosition + " (sequence " + frame.firstSequence()
                            + ", hash before it " + Long.toHexString(frame.chainHash())
                            + ") does not follow what was read before (" + feed + ")");
        }
    }

    private void requireSameHistory(final FrameChain feed) {
        if (!feed.isAt(delivered)) {
            throw new JournalStopException(
                    DIVERGED, "its history (" + feed + ") is not the one that was read before (" + delivered + ")");
        }
    }

    private void deliver(final FrameChain feed) {
        if (feed.sequence() > delivered.sequence()) {
            try {
                frame.deliver(delivered.sequence(), handler);
                handler.onFrameEnd(feed.sequence(), feed.position(), feed.chainHash());
            } catch (final RuntimeException ex) {
                throw new JournalStopException(
                        HANDLER, "the handler failed after sequence " + delivered.sequence() + ": " + ex, ex);
            }
            lastFrameTime = frame.time();
        }
        delivered.set(feed);
    }
}
