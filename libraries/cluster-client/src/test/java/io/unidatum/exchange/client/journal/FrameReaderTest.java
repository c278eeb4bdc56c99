package io.unidatum.exchange.client.journal;

import static io.unidatum.exchange.testing.property.Generators.byteArrays;
import static io.unidatum.exchange.testing.property.Generators.bytes;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.property.Property;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class FrameReaderTest {
    private final FrameReader reader = new FrameReader();

    @Test
    void shouldPassOnTheEventsBehindASequence() {
        final TestFrames frames = new TestFrames();
        frames.next(2, 7);
        frames.next(3, 7);
        reader.wrap(frames.buffer(), 0, frames.length());

        final CollectedEvents events = new CollectedEvents(3);
        reader.deliver(3, events);

        assertThat(events.count()).isEqualTo(2);
        assertThat(reader.firstSequence()).isEqualTo(3);
        assertThat(reader.lastSequence()).isEqualTo(5);
        assertThat(reader.isLastOfCommand()).isTrue();
        assertThat(reader.chainHashAfter())
                .isEqualTo(ChainHash.extend(reader.chainHash(), frames.buffer(), 0, frames.length()));
    }

    @Test
    void shouldReadTheLargestFrame() {
        final TestFrames frames = new TestFrames();
        reader.wrap(frames.buffer(), 0, frames.next(TestFrames.MAX_EVENTS, 7));
        assertThat(reader.lastSequence()).isEqualTo(TestFrames.MAX_EVENTS);
    }

    @Test
    void shouldNameAnEncodingVersionThatItDoesNotKnow() {
        final TestFrames frames = new TestFrames();
        frames.next(1, 7);
        // The encoding version follows the first sequence, the time, the hash and the count.
        frames.buffer().putShort(8 + 26, (short) EncodingVersions.CAPACITY);
        reader.wrap(frames.buffer(), 0, frames.length());
        for (final short unknown : new short[] {0, (short) (EncodingVersions.LAST + 1)}) {
            frames.buffer().putShort(8 + 26, unknown);
            assertThatThrownBy(() -> reader.wrap(frames.buffer(), 0, frames.length()))
                    .isInstanceOf(MalformedFrameException.class)
                    .hasMessageContaining("version " + unknown);
        }
    }

    @Test
    void shouldNeverReadOutsideRandomBytes() {
        Property.tries(2_000).check(byteArrays(0, 300), this::readOrRefuse);
    }

    @Test
    void shouldNeverReadOutsideADamagedFrame() {
        Property.tries(5_000).check(inputs -> {
            final int events = inputs.draw("events", integers(1, 4));
            final int damagedAt = inputs.draw("damagedAt", integers(0, 250));
            final byte damage = inputs.draw("damage", bytes());
            final int cutTo = inputs.draw("cutTo", integers(0, 250));

            final TestFrames frames = new TestFrames();
            final int length = frames.next(events, 7);
            final byte[] bytes = new byte[Math.min(length, cutTo == 0 ? length : cutTo)];
            frames.buffer().getBytes(0, bytes);
            if (damagedAt < bytes.length) {
                bytes[damagedAt] ^= damage;
            }
            readOrRefuse(bytes);
        });
    }

    /** The buffer is exactly as long as the frame, so an out-of-bounds read fails with an unexpected exception. */
    private void readOrRefuse(final byte[] bytes) {
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        try {
            reader.wrap(buffer, 0, bytes.length);
        } catch (final MalformedFrameException ex) {
            assertThat(ex.getMessage()).isNotBlank();
            return;
        }
        final int[] delivered = new int[1];
        reader.deliver(0, new JournalHandler() {
            @Override
            public void onEvent(
                    final long sequence,
                    final long time,
                    final int templateId,
                    final DirectBuffer eventBuffer,
                    final int offset,
                    final int blockLength,
                    final int version) {
                eventBuffer.boundsCheck(offset, blockLength);
                delivered[0]++;
            }

            @Override
            public void onFrameEnd(final long lastSequence, final long position, final long hash) {}
        });
        assertThat(delivered[0]).isEqualTo(reader.lastSequence() - reader.firstSequence() + 1);
    }
}
