package io.unidatum.exchange.network.ethereum;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.List;
import org.bouncycastle.util.BigIntegers;

/** Ethereum's Recursive Length Prefix (RLP) encoding. */
final class Rlp {
    private static final int SHORT = 55;
    private static final int BYTES = 0x80;
    private static final int LIST = 0xc0;

    private Rlp() {}

    /** Encodes a byte array, a non-negative {@link BigInteger}, or a list of these. */
    static byte[] encode(final Object value) {
        if (value instanceof BigInteger number) {
            return encode(number.signum() == 0 ? new byte[0] : BigIntegers.asUnsignedByteArray(number));
        }
        if (value instanceof List<?> list) {
            final ByteArrayOutputStream items = new ByteArrayOutputStream();
            list.forEach(item -> items.writeBytes(encode(item)));
            return withLength(LIST, items.toByteArray());
        }
        final byte[] bytes = (byte[]) value;
        return bytes.length == 1 && bytes[0] >= 0 ? bytes : withLength(BYTES, bytes);
    }

    private static byte[] withLength(final int kind, final byte[] content) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (content.length <= SHORT) {
            out.write(kind + content.length);
        } else {
            final byte[] length = BigIntegers.asUnsignedByteArray(BigInteger.valueOf(content.length));
            out.write(kind + SHORT + length.length);
            out.writeBytes(length);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
