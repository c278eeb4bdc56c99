package io.unidatum.exchange.network.bitcoin;

import java.io.ByteArrayOutputStream;
import java.util.Locale;

/** Encodes SegWit addresses: BIP 173 for witness version 0, BIP 350 for later versions. */
final class Bech32 {
    private static final String DIGITS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
    private static final int VERSION_0 = 1;
    private static final int LATER_VERSIONS = 0x2bc830a3;
    private static final int CHECKSUM_LENGTH = 6;
    private static final int MAX_LENGTH = 90;
    private static final int DIGIT_BITS = 5;
    private static final int BYTE_BITS = 8;
    private static final int MAX_VERSION = 16;

    private Bech32() {}

    /** A witness program. */
    record Program(int version, byte[] bytes) {}

    static String encode(final String prefix, final Program program) {
        final byte[] digits = convert(program.bytes(), BYTE_BITS, DIGIT_BITS, true);
        final byte[] data = new byte[1 + digits.length + CHECKSUM_LENGTH];
        data[0] = (byte) program.version();
        System.arraycopy(digits, 0, data, 1, digits.length);
        final int checksum = checksum(prefix, data) ^ constant(program.version());
        final StringBuilder text = new StringBuilder(prefix).append('1');
        for (int i = 0; i < data.length; i++) {
            final int fromEnd = data.length - 1 - i;
            text.append(DIGITS.charAt(fromEnd < CHECKSUM_LENGTH ? checksum >>> DIGIT_BITS * fromEnd & 31 : data[i]));
        }
        return text.toString();
    }

    /** Decodes an address; returns null if it is invalid or has a different prefix. */
    static Program decode(final String prefix, final String address) {
        final String text = address.toLowerCase(Locale.ROOT);
        if (!address.equals(text) && !address.equals(address.toUpperCase(Locale.ROOT))
                || text.length() > MAX_LENGTH
                || !text.startsWith(prefix + "1")) {
            return null;
        }
        final byte[] data = new byte[text.length() - prefix.length() - 1];
        for (int i = 0; i < data.length; i++) {
            data[i] = (byte) DIGITS.indexOf(text.charAt(prefix.length() + 1 + i));
            if (data[i] < 0) {
                return null;
            }
        }
        final int digits = data.length - CHECKSUM_LENGTH - 1;
        if (digits < 1 || data[0] > MAX_VERSION || checksum(prefix, data) != constant(data[0])) {
            return null;
        }
        final byte[] program = convert(java.util.Arrays.copyOfRange(data, 1, 1 + digits), DIGIT_BITS, BYTE_BITS, false);
        return program == null || program.length < 2 || program.length > 40 ? null : new Program(data[0], program);
    }

    private static int constant(final int version) {
        return version == 0 ? VERSION_0 : LATER_VERSIONS;
    }

    private static int checksum(final String prefix, final byte[] data) {
        int sum = 1;
        for (int i = 0; i < prefix.length(); i++) {
            sum = step(sum) ^ prefix.charAt(i) >>> DIGIT_BITS;
        }
        sum = step(sum);
        for (int i = 0; i < prefix.length(); i++) {
            sum = step(sum) ^ prefix.charAt(i) & 31;
        }
        for (final byte digit : data) {
            sum = step(sum) ^ digit;
        }
        return sum;
    }

    private static int step(final int sum) {
        final int top = sum >>> 25;
        int next = (sum & 0x1ffffff) << DIGIT_BITS;
        for (int i = 0; i < GENERATOR.length; i++) {
            next ^= (top >>> i & 1) == 0 ? 0 : GENERATOR[i];
        }
        return next;
    }

    /** Regroups bits. Without {@code fill}, returns null if the input's padding is invalid. */
    private static byte[] convert(final byte[] from, final int fromBits, final int toBits, final boolean fill) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        int held = 0;
        int bits = 0;
        for (final byte each : from) {
            held = (held << fromBits | each & (1 << fromBits) - 1) & 0xffff;
            bits += fromBits;
            while (bits >= toBits) {
                bits -= toBits;
                out.write(held >>> bits & (1 << toBits) - 1);
            }
        }
        final int rest = held << toBits - bits & (1 << toBits) - 1;
        if (fill && bits > 0) {
            out.write(rest);
        }
        return fill || bits < fromBits && rest == 0 ? out.toByteArray() : null;
    }
}
