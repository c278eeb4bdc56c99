package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import java.io.IOException;
import java.io.Writer;
import java.util.HexFormat;

/** Decodes a JSON string of hex digits straight from the parser's buffers, without copying it into a string. */
final class HexBytes extends Writer {
    private static final int DIGIT_BITS = 4;

    private final byte[] bytes;
    private int digits;

    private HexBytes(final int length) {
        bytes = new byte[length];
    }

    static byte[] read(final JsonParser parser) throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_STRING || parser.getTextLength() % 2 != 0) {
            throw notHex();
        }
        final HexBytes decoder = new HexBytes(parser.getTextLength() / 2);
        parser.getText(decoder);
        return decoder.bytes;
    }

    @Override
    public void write(final char[] text, final int offset, final int length) throws NodeException {
        for (int i = offset; i < offset + length; i++) {
            if (!HexFormat.isHexDigit(text[i])) {
                throw notHex();
            }
            final int index = digits++ / 2;
            bytes[index] = (byte) (bytes[index] << DIGIT_BITS | HexFormat.fromHexDigit(text[i]));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    private static NodeException notHex() {
        return new NodeException("the response is not in hex", Kind.MALFORMED);
    }
}
