package io.unidatum.exchange.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class MessagePackerTest {
    private static final int CAPACITY = 8 * 1024;
    private static final HexFormat HEX = HexFormat.of();

    private final MessagePacker packer = new MessagePacker(0, CAPACITY);
    private final MessageUnpacker unpacker = new MessageUnpacker(CAPACITY / 2, CAPACITY);

    @Test
    void shouldWriteTheSpecifiedBytes() {
        add(HEX.parseHex("0a00280002000000" + "3412000000000000" + "00ff"));
        add(HEX.parseHex("0a00280002000000" + "3512000000000000" + "00ff"));
        packer.mark();

        assertThat(HEX.formatHex(packer.bytes(), 0, packer.length()))
                .isEqualTo("48" + "1200" + "2502" + "0a00280002" + "3412" + "00ff" + "88" + "1000" + "01");
    }

    @Test
    void shouldRestoreAnySeries() {
        Property.tries(200).check(Generators.seeds(), seed -> {
            final List<byte[]> messages = fill(new Random(seed));

            assertThat(unpack(Arrays.copyOf(packer.bytes(), packer.length()), messages.size()))
                    .isTrue();

            for (int i = 0; i < messages.size(); i++) {
                assertThat(unpacked(i)).isEqualTo(messages.get(i));
                assertThat(unpacker.isMarked(i)).isEqualTo(i % 3 == 0);
            }
        });
    }

    @Test
    void shouldRestoreTheSeriesThatExpandsMost() {
        final byte[] zeros = new byte[MessagePacker.MAX_MESSAGE_LENGTH];
        while (packer.hasRoomFor(zeros.length)) {
            add(zeros);
        }

        assertThat(unpack(Arrays.copyOf(packer.bytes(), packer.length()), packer.count()))
                .isTrue();
        assertThat(unpacked(packer.count() - 1)).isEqualTo(zeros);
    }

    /** Short messages are copied in fixed steps, so this covers both sides of that limit. */
    @Test
    void shouldRestoreEveryShortLengthInTheSmallestUnpacker() {
        final Random random = new Random(1);
        for (int length = MessagePacker.MIN_MESSAGE_LENGTH; length <= 256; length++) {
            packer.clear();
            final byte[] message = new byte[length];
            random.nextBytes(message);
            final List<byte[]> messages = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                message[length - 1]++;
                messages.add(message.clone());
                add(message);
            }
            final MessageUnpacker tight = new MessageUnpacker(messages.size(), packer.length());

            assertThat(tight.unpack(new UnsafeBuffer(packer.bytes()), 0, packer.length(), messages.size()))
                    .isTrue();

            for (int i = 0; i < messages.size(); i++) {
                assertThat(unpacked(tight, i)).as("%d bytes", length).isEqualTo(messages.get(i));
            }
        }
    }

    @Test
    void shouldPackWordsAsItPacksTheirMessageAndCopyItBack() {
        final Random random = new Random(1);
        final MessagePacker byWords = new MessagePacker(0, CAPACITY);
        for (int length = MessagePacker.MIN_MESSAGE_LENGTH; length <= 256; length++) {
            packer.clear();
            byWords.clear();
            final byte[] message = new byte[length];
            while (packer.hasRoomFor(length)) {
                random.nextBytes(message);
                add(message);
                putWords(byWords, message);
            }
            final byte[] copy = new byte[BitUtil.align(length, Long.BYTES)];

            byWords.copyLast(copy, 0);

            assertThat(copy).isEqualTo(Arrays.copyOf(message, copy.length));
            assertThat(Arrays.copyOf(byWords.bytes(), byWords.length()))
                    .isEqualTo(Arrays.copyOf(packer.bytes(), packer.length()));
        }
    }

    @Test
    void shouldRefuseATruncatedSeriesOrAWrongCount() {
        final int count = fill(new Random(1)).size();
        final byte[] packed = Arrays.copyOf(packer.bytes(), packer.length());

        for (int length = 0; length < packed.length; length++) {
            assertThat(unpack(Arrays.copyOf(packed, length), count))
                    .as("%d bytes", length)
                    .isFalse();
        }
        assertThat(unpack(packed, count - 1)).isFalse();
        assertThat(unpack(packed, count + 1)).isFalse();
    }

    @Test
    void shouldNotDependOnEarlierInputWhenASeriesIsDamaged() {
        Property.tries(300).check(Generators.seeds(), seed -> {
            final Random random = new Random(seed);
            final int count = fill(random).size();
            final byte[] packed = Arrays.copyOf(packer.bytes(), packer.length());
            packed[random.nextInt(packed.length)] = (byte) random.nextInt();
            final MessageUnpacker fresh = new MessageUnpacker(CAPACITY / 2, CAPACITY);

            final boolean isValid = unpack(packed, count);

            assertThat(fresh.unpack(new UnsafeBuffer(packed), 0, packed.length, count))
                    .isEqualTo(isValid);
            for (int i = 0; isValid && i < count; i++) {
                assertThat(unpacked(i)).isEqualTo(unpacked(fresh, i));
            }
        });
    }

    @Test
    void shouldRefuseAMessageThatDoesNotFit() {
        fill(new Random(1));

        assertThatIllegalArgumentException().isThrownBy(() -> add(new byte[MessagePacker.MAX_MESSAGE_LENGTH]));
        assertThatIllegalArgumentException().isThrownBy(() -> add(new byte[MessagePacker.MIN_MESSAGE_LENGTH - 1]));
    }

    /** Fills the packer with messages that often resemble an earlier one. */
    private List<byte[]> fill(final Random random) {
        packer.clear();
        final List<byte[]> messages = new ArrayList<>();
        while (true) {
            final byte[] message = messages.isEmpty() || random.nextInt(4) == 0
                    ? new byte[8 + random.nextInt(random.nextInt(10) == 0 ? 2041 : 100)]
                    : messages.get(random.nextInt(messages.size())).clone();
            for (int i = random.nextInt(message.length / 2); i > 0; i--) {
                message[random.nextInt(message.length)] = (byte) random.nextInt();
            }
            if (!packer.hasRoomFor(message.length)) {
                return messages;
            }
            add(message);
            if (messages.size() % 3 == 0) {
                packer.mark();
            }
            messages.add(message);
        }
    }

    private static void putWords(final MessagePacker target, final byte[] message) {
        final int pairs = MessagePacker.pairs(message.length);
        final byte[] padded = Arrays.copyOf(message, pairs * MessagePacker.PAIR_LENGTH);
        target.begin(LittleEndian.getInt(padded, 0) >>> Short.SIZE, message.length);
        for (int pair = 0; pair < pairs; pair++) {
            final int at = pair * MessagePacker.PAIR_LENGTH;
            target.put(pair, LittleEndian.getLong(padded, at), LittleEndian.getLong(padded, at + Long.BYTES));
        }
    }

    private void add(final byte[] message) {
        packer.add(message, 0, message.length);
    }

    private boolean unpack(final byte[] packed, final int count) {
        return unpacker.unpack(new UnsafeBuffer(packed), 0, packed.length, count);
    }

    private byte[] unpacked(final int index) {
        return unpacked(unpacker, index);
    }

    private static byte[] unpacked(final MessageUnpacker source, final int index) {
        final byte[] message = new byte[source.length(index)];
        source.buffer().getBytes(source.offset(index), message);
        return message;
    }
}
