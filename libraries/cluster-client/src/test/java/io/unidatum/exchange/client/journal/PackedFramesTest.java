package io.unidatum.exchange.client.journal;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.history.GroupedHistory;
import io.unidatum.exchange.sbe.event.StateHashRecordedDecoder;
import io.unidatum.exchange.testing.property.Property;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PackedFramesTest {
    private final List<byte[]> single = new ArrayList<>();
    private final List<byte[]> grouped = new ArrayList<>();
    private final FrameReader reader = new FrameReader();

    @BeforeEach
    void trade() {
        new GroupedHistory(2, collect(single), collect(grouped))
                .withLargeCommand()
                .run(20);
    }

    @Test
    void shouldEndEachCommandWhereItsOwnFramesEnded() {
        final Calls expected = read(single, 0);
        final Calls actual = read(grouped, 0);

        assertThat(actual.calls).isEqualTo(expected.calls);
        assertThat(actual.commandEnds)
                .isEqualTo(single.stream()
                        .filter(frame -> wrap(frame).isLastOfCommand())
                        .map(frame -> wrap(frame).lastSequence())
                        .toList());
        assertThat(grouped.size()).isLessThan(single.size() / 4);
    }

    @Test
    void shouldStartAfterASequenceInsideAFrameThatEndsInsideACommand() {
        final Calls whole = read(grouped, 0);
        final FrameReader unfinished = grouped.stream()
                .map(this::wrap)
                .filter(frame -> !frame.isLastOfCommand())
                .findFirst()
                .orElseThrow();
        final long first = unfinished.firstSequence();
        final long last = unfinished.lastSequence();
        final long after = whole.commandEnds.stream()
                .filter(end -> end >= first && end < last)
                .findFirst()
                .orElseThrow();

        assertThat(read(grouped, after).calls)
                .isEqualTo(whole.calls.subList(whole.calls.indexOf("end " + after) + 1, whole.calls.size()));
    }

    @Test
    void shouldDeliverAllOrNothingOfADamagedFrame() {
        Property.tries(3).check(seeds(), seed -> {
            final Random random = new Random(seed);
            int refused = 0;
            for (int i = 0; i < 1_000; i++) {
                refused += isDelivered(damage(grouped.get(random.nextInt(grouped.size())), random)) ? 0 : 1;
            }
            // Damage to a field's value is for the chain hash to find.
            assertThat(refused).isBetween(100, 900);
        });
    }

    private static byte[] damage(final byte[] frame, final Random random) {
        final byte[] bytes =
                Arrays.copyOf(frame, random.nextInt(4) == 0 ? 1 + random.nextInt(frame.length + 16) : frame.length);
        for (int i = random.nextInt(3); i >= 0; i--) {
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        }
        return bytes;
    }

    /** The buffer is exactly as long as the frame, so an out-of-bounds read fails with an unexpected exception. */
    private boolean isDelivered(final byte[] bytes) {
        try {
            wrap(bytes);
        } catch (final MalformedFrameException ex) {
            assertThat(ex.getMessage()).isNotBlank();
            return false;
        }
        final Calls calls = new Calls();
        reader.deliver(0, calls);
        assertThat(calls.calls.size() - calls.commandEnds.size()).isEqualTo(reader.count());
        assertThat(calls.commandEnds.contains(reader.lastSequence())).isEqualTo(reader.isLastOfCommand());
        return true;
    }

    private FrameReader wrap(final byte[] frame) {
        return reader.wrap(new UnsafeBuffer(frame), 0, frame.length);
    }

    /** Reads the frames from two feeds, as a reader that knows only a sequence does. */
    private static Calls read(final List<byte[]> frames, final long after) {
        final Calls calls = new Calls();
        final JournalMerge merge = new JournalMerge(JournalPoint.ofSequence(after), calls);
        final List<FrameChain> feeds = List.of(new FrameChain(), new FrameChain());
        feeds.forEach(feed -> feed.set(merge.delivered()));
        long position = 0;
        for (final byte[] frame : frames) {
            position += FrameChain.alignedLength(frame.length);
            for (final FrameChain feed : feeds) {
                merge.onFrame(feed, new UnsafeBuffer(frame), 0, frame.length, position);
            }
        }
        return calls;
    }

    private static JournalSink collect(final List<byte[]> frames) {
        return (buffer, offset, length, first, count, hash, position) -> frames.add(copy(buffer, offset, length));
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private static final class Calls implements JournalHandler {
        private final List<Object> calls = new ArrayList<>();
        private final List<Long> commandEnds = new ArrayList<>();

        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {
            // Only one of the two states has a sender, so their hashes differ.
            final int compared = templateId == StateHashRecordedDecoder.TEMPLATE_ID ? 0 : blockLength;
            calls.add(List.of(sequence, time, templateId, version, ByteBuffer.wrap(copy(buffer, offset, compared))));
        }

        @Override
        public void onCommandEnd(final long lastSequence) {
            calls.add("end " + lastSequence);
            commandEnds.add(lastSequence);
        }
    }
}
