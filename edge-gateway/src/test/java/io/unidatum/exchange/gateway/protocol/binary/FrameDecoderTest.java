package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {
    private static final int MAX = BinarySession.MAX_FRAME_LENGTH;

    @Test
    void shouldGiveTheSameMessagesHoweverTheStreamIsCut() {
        for (int seed = 0; seed < 300; seed++) {
            final Random random = new Random(seed);
            final List<byte[]> sent = new ArrayList<>();
            final Buffer stream = Buffer.buffer();
            for (int i = random.nextInt(30); i >= 0; i--) {
                final byte[] message = new byte[8 + random.nextInt(random.nextInt(20) == 0 ? MAX - 13 : 300)];
                random.nextBytes(message);
                sent.add(message);
                stream.appendBytes(framed(message));
            }
            final List<byte[]> received = new ArrayList<>();
            final FrameDecoder decoder = new FrameDecoder(MAX);
            int position = 0;
            while (position < stream.length()) {
                final int count = Math.min(stream.length() - position, 1 + random.nextInt(random.nextInt(2000) + 1));
                final RejectCode code =
                        decoder.onBytes(stream.getBuffer(position, position + count), (buffer, offset, length) -> {
                            final byte[] message = new byte[length];
                            buffer.getBytes(offset, message);
                            return received.add(message);
                        });
                assertThat(code).isEqualTo(RejectCode.NULL_VAL);
                position += count;
            }
            assertThat(received).as("seed " + seed).hasSameSizeAs(sent);
            for (int i = 0; i < sent.size(); i++) {
                assertThat(received.get(i)).as("seed " + seed).isEqualTo(sent.get(i));
            }
        }
    }

    @Test
    void shouldNeverThrowOnRandomBytesOrDeliverAMessageOfWrongLength() {
        for (int seed = 0; seed < 20_000; seed++) {
            final Random random = new Random(seed);
            final byte[] bytes = new byte[random.nextInt(1500)];
            random.nextBytes(bytes);
            // Usually write a framing header, so that the decoder examines the rest.
            if (bytes.length > 6 && random.nextInt(4) > 0) {
                SimpleOpenFraming.put(
                        new UnsafeBuffer(bytes), 0, random.nextInt(4) == 0 ? random.nextInt() : random.nextInt(1500));
            }
            final FrameDecoder decoder = new FrameDecoder(1000);
            decoder.onBytes(Buffer.buffer(bytes), (buffer, offset, length) -> {
                assertThat(length).isBetween(8, 994);
                assertThat(offset + length).isLessThanOrEqualTo(buffer.capacity());
                return random.nextInt(10) > 0;
            });
        }
    }

    @Test
    void shouldRefuseAFrameByItsHeaderBeforeItsBodyComes() {
        final FrameDecoder decoder = new FrameDecoder(1000);
        assertThat(refused(decoder, new byte[] {0, 0, 3, (byte) 0xe9, (byte) 0xeb, 0x50}))
                .isEqualTo(RejectCode.BAD_FRAME);
        assertThat(refused(new FrameDecoder(1000), new byte[] {(byte) 0x80, 0, 0, 0, (byte) 0xeb, 0x50}))
                .isEqualTo(RejectCode.BAD_FRAME);
        assertThat(refused(new FrameDecoder(1000), new byte[] {0, 0, 0, 13, (byte) 0xeb, 0x50}))
                .isEqualTo(RejectCode.BAD_FRAME);
        assertThat(refused(new FrameDecoder(1000), new byte[] {0, 0, 0, 100, 0x5b, (byte) 0xe0}))
                .isEqualTo(RejectCode.BAD_ENCODING);
    }

    @Test
    void shouldStopDeliveringOnceTheHandlerDeclines() {
        final byte[] one = framed(new byte[8]);
        final byte[] two = Arrays.copyOf(one, 2 * one.length);
        System.arraycopy(one, 0, two, one.length, one.length);
        final int[] count = {0};
        new FrameDecoder(1000).onBytes(Buffer.buffer(two), (buffer, offset, length) -> {
            count[0]++;
            return false;
        });
        assertThat(count[0]).isEqualTo(1);
    }

    private static RejectCode refused(final FrameDecoder decoder, final byte[] bytes) {
        return decoder.onBytes(Buffer.buffer(bytes), (buffer, offset, length) -> {
            throw new AssertionError("no whole message is there");
        });
    }

    private static byte[] framed(final byte[] message) {
        final byte[] frame = new byte[6 + message.length];
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.length);
        buffer.putBytes(6, message);
        return frame;
    }
}
