package io.unidatum.exchange.engine.base;

import static io.unidatum.exchange.testing.property.Generators.byteArrays;
import static io.unidatum.exchange.testing.property.Generators.bytes;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Compares the check for printable fields with a byte-by-byte implementation. */
class AsciiTest {
    private static final int LENGTH = 36;

    @Test
    void shouldTakePrintableCharactersAndThenZeros() {
        Property.tries(1_000).check(inputs -> {
            final byte[] text = inputs.draw("text", byteArrays(LENGTH, LENGTH));
            final int length = inputs.draw("length", integers(0, LENGTH));
            final int place = inputs.draw("place", integers(0, LENGTH - 1));
            final byte value = inputs.draw("value", bytes());

            final byte[] field = new byte[3 + LENGTH];
            for (int i = 0; i < length; i++) {
                field[3 + i] = (byte) (' ' + Math.floorMod(text[i], '~' - ' ' + 1));
            }
            assertThat(isPrintable(field)).isTrue();
            field[3 + place] = value;
            assertThat(isPrintable(field)).isEqualTo(isPrintableByteByByte(Arrays.copyOfRange(field, 3, field.length)));
        });
    }

    @Test
    void shouldFindABadByteOrAGapAtEveryPlaceOfEveryLength() {
        final int[] values = {0, 1, ' ' - 1, ' ', '~', '~' + 1, 0x80, 0x9f, 0xa0, 0xff};
        for (final char filler : new char[] {' ', '~'}) {
            for (int length = 0; length <= LENGTH; length++) {
                for (int place = 0; place < LENGTH; place++) {
                    for (final int value : values) {
                        final byte[] field = new byte[3 + LENGTH];
                        Arrays.fill(field, 3, 3 + length, (byte) filler);
                        field[3 + place] = (byte) value;

                        assertThat(isPrintable(field))
                                .as("length %d, byte %d at %d", length, value, place)
                                .isEqualTo(isPrintableByteByByte(Arrays.copyOfRange(field, 3, field.length)));
                    }
                }
            }
        }
    }

    private static boolean isPrintable(final byte[] field) {
        final UnsafeBuffer buffer = new UnsafeBuffer(field);
        final boolean isPrintable = Ascii.isPrintable(buffer, 3, LENGTH);
        assertThat(new ClientOrderId().read(buffer, 3).isPrintable()).isEqualTo(isPrintable);
        return isPrintable;
    }

    private static boolean isPrintableByteByByte(final byte[] field) {
        int i = 0;
        while (i < field.length && field[i] >= ' ' && field[i] <= '~') {
            i++;
        }
        while (i < field.length && field[i] == 0) {
            i++;
        }
        return i == field.length;
    }
}
