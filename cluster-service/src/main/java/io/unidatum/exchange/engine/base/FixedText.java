package io.unidatum.exchange.engine.base;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A 64-byte, zero-padded text field, such as a reason or a name. */
public final class FixedText {
    static final int LENGTH = 64;
    public static final FixedText EMPTY = new FixedText();

    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[LENGTH]);

    /** Creates a text from a constant of up to 64 ASCII characters. */
    public static FixedText of(final String text) {
        final FixedText result = new FixedText();
        result.bytes.putStringWithoutLengthAscii(0, text);
        return result;
    }

    public FixedText read(final DirectBuffer buffer, final int offset) {
        bytes.putBytes(0, buffer, offset, LENGTH);
        return this;
    }

    public void write(final MutableDirectBuffer buffer, final int offset) {
        buffer.putBytes(offset, bytes, 0, LENGTH);
    }

    public boolean matches(final FixedText other) {
        return bytes.equals(other.bytes);
    }

    public boolean isEmpty() {
        return bytes.getByte(0) == 0;
    }

    public boolean isPrintable() {
        return Ascii.isPrintable(bytes, 0, LENGTH);
    }

    /** Decodes the text without its padding. Allocates. */
    public String utf8() {
        int length = LENGTH;
        while (length > 0 && bytes.getByte(length - 1) == 0) {
            length--;
        }
        return bytes.getStringWithoutLengthUtf8(0, length);
    }
}
