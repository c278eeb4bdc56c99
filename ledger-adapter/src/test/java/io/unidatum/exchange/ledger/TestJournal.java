package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.JournalLayout;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An in-memory substitute for the archived journal. One thread appends, and any number of feeds read. */
public final class TestJournal implements JournalSource {
    private final List<Frame> frames = new CopyOnWriteArrayList<>();
    private final FrameReader appended = new FrameReader();
    private volatile JournalPoint end = JournalPoint.START;
    private volatile int limit = Integer.MAX_VALUE;
    private volatile int framesPerPoll = 4;
    private volatile int encodingVersion = EncodingVersions.LAST;

    /** Appends a frame as the state machine made it. */
    void append(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        final UnsafeBuffer copy = new UnsafeBuffer(bytes);
        final FrameReader frame = appended.wrap(copy, 0, length);
        if (!frame.follows(end.sequence()) || frame.chainHash() != end.chainHash()) {
            throw new IllegalStateException("the frame does not follow");
        }
        final JournalPoint before = end;
        final JournalPoint after = new JournalPoint(
                frame.lastSequence(), positionAfter(before.position(), length), frame.chainHashAfter());
        frames.add(new Frame(bytes, before, after, frame.isLastOfCommand()));
        end = after;
    }

    public JournalPoint end() {
        return end;
    }

    public List<Frame> frames() {
        return frames;
    }

    /** Limits the number of frames that are visible to feeds. */
    public void limit(final int newLimit) {
        limit = newLimit;
    }

    /** Sets the number of frames that a feed delivers per poll. */
    public void framesPerPoll(final int newFramesPerPoll) {
        framesPerPoll = newFramesPerPoll;
    }

    /** Sets the version that the nodes report. */
    void encodingVersion(final int version) {
        encodingVersion = version;
    }

    @Override
    public int encodingVersion() {
        return encodingVersion;
    }

    @Override
    public Feed open(final JournalPoint startAfter, final JournalHandler handler) {
        return new MemoryFeed(startAfter, handler);
    }

    /**
     * Returns the position after a frame. As in Aeron, a frame that does not fit in the current term starts the next.
     */
    static long positionAfter(final long position, final int length) {
        final int aligned = BitUtil.align(length + JournalLayout.DATA_HEADER_LENGTH, 32);
        final long offset = position & (JournalLayout.TERM_LENGTH - 1);
        final long start =
                offset + aligned > JournalLayout.TERM_LENGTH ? position - offset + JournalLayout.TERM_LENGTH : position;
        return start + aligned;
    }

    /** A recorded frame, with the journal's points around it. */
    public record Frame(byte[] bytes, JournalPoint before, JournalPoint after, boolean lastOfCommand) {}

    private final class MemoryFeed implements Feed {
        private final JournalHandler handler;
        private final FrameReader reader = new FrameReader();
        private JournalPoint point;
        private int next;
        private JournalFault fault;

        private MemoryFeed(final JournalPoint startAfter, final JournalHandler handler) {
            this.handler = handler;
            point = startAfter;
            while (next < frames.size() && frames.get(next).before.sequence() < startAfter.sequence()) {
                next++;
            }
        }

        @Override
        public int poll() {
            int work = 0;
            while (fault == null
                    && work < framesPerPoll
                    && !handler.isFull()
                    && next < Math.min(limit, frames.size())) {
                final Frame frame = frames.get(next);
                if (!frame.before.equals(point)) {
                    fault = new JournalFault(JournalFault.Kind.DIVERGED, 0, "the frame does not follow.");
                    return 0;
                }
                reader.wrap(new UnsafeBuffer(frame.bytes), 0, frame.bytes.length)
                        .deliver(0, handler);
                final JournalPoint after = frame.after;
                handler.onFrameEnd(after.sequence(), after.position(), after.chainHash());
                point = after;
                next++;
                work++;
            }
            return work;
        }

        @Override
        public JournalReaderStatus status() {
            return new JournalReaderStatus(fault == null, fault == null, false, List.of(0), point, 0, 0, fault, "");
        }

        @Override
        public void close() {}
    }
}
