package io.unidatum.exchange.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.JournalSequences;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Collects journal frames and their decoded events, and checks each frame's length, sequence and chain hash. */
public final class RecordedJournal implements JournalSink {
    /** A frame's bytes, compared by content. */
    public record Frame(byte[] bytes) {
        @Override
        public boolean equals(final Object other) {
            return other instanceof Frame frame && Arrays.equals(bytes, frame.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

    public final List<Frame> frames = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final JournalFrameDecoder frame = new JournalFrameDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FrameEvents frameEvents = new FrameEvents();
    private long lastSequence;
    private long chainHash;
    private long position;
    private boolean commandEnded = true;

    public RecordedJournal() {}

    /** Creates a journal that continues from the position of a restored state machine. */
    public RecordedJournal(final ExchangeStateMachine machine) {
        startAt(machine);
    }

    public void startAt(final ExchangeStateMachine machine) {
        lastSequence = machine.lastSequence();
        chainHash = machine.chainHash();
        position = machine.journalPosition();
    }

    /** The events since the last call. */
    public List<Event> take() {
        final List<Event> taken = List.copyOf(events);
        events.clear();
        return taken;
    }

    /** Whether the most recent frame was the final frame of its command. */
    public boolean hasCommandEnded() {
        return commandEnded;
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
        assertThat(length).isLessThanOrEqualTo(JournalLayout.MAX_FRAME_LENGTH);
        frame.wrapAndApplyHeader(buffer, offset, header);
        assertThat(frame.firstSequence()).isEqualTo(firstSequence);
        assertThat(JournalSequences.follows(frame, lastSequence))
                .as("%d follows %d", firstSequence, lastSequence)
                .isTrue();
        assertThat(frame.chainHash()).isEqualTo(chainHash);
        assertThat(frame.count()).isEqualTo(count).isPositive();
        lastSequence = firstSequence + count - 1;
        chainHash = ChainHash.extend(chainHash, buffer, offset, length);
        assertThat(chainHashAfter).isEqualTo(chainHash);
        position = JournalPositions.after(position, length);
        assertThat(positionAfter).isEqualTo(position);
        commandEnded = frame.flags().lastOfCommand();

        assertThat(frameEvents.wrap(frame, offset + length)).isNull();
        while (frameEvents.next()) {
            final MessageHeaderDecoder event = frameEvents.header();
            events.add(EventDecoder.decode(
                    event.templateId(),
                    frameEvents.buffer(),
                    frameEvents.offset() + MessageHeaderDecoder.ENCODED_LENGTH,
                    event.blockLength(),
                    event.version()));
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        frames.add(new Frame(bytes));
    }

    /** Wraps raw bytes, such as a snapshot message, in a buffer. */
    public static DirectBuffer buffer(final byte[] bytes) {
        return new UnsafeBuffer(bytes);
    }
}
