package io.unidatum.exchange.network.keys;

import java.math.BigInteger;
import java.util.Arrays;

/** Bitcoin's Base58Check encoding. */
public final class Base58 {
    private static final String DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());
    private static final int CHECKSUM_LENGTH = 4;
    private static final int MAX_LENGTH = 128;

    private Base58() {}

    public static String encode(final byte[] bytes) {
        final byte[] checked = Arrays.copyOf(bytes, bytes.length + CHECKSUM_LENGTH);
        System.arraycopy(checksum(bytes), 0, checked, bytes.length, CHECKSUM_LENGTH);
        final StringBuilder text = new StringBuilder();
        for (BigInteger rest = new BigInteger(1, checked); rest.signum() > 0; rest = rest.divide(BASE)) {
            text.append(DIGITS.charAt(rest.mod(BASE).intValue()));
        }
        for (int i = 0; i < checked.length && checked[i] == 0; i++) {
            text.append(DIGITS.charAt(0));
        }
        return text.reverse().toString();
    }

    /**
     * Decodes text and verifies its checksum.
     *
     * @return the bytes without their checksum.
     * @throws IllegalArgumentException if the text is invalid; the message does not quote it.
     */
    public static byte[] decode(final String text) {
        BigInteger value = BigInteger.ZERO;
        int zeros = 0;
        for (int i = 0; i < Math.min(text.length(), MAX_LENGTH); i++) {
            final int digit = DIGITS.indexOf(text.charAt(i));
            if (digit < 0) {
                throw new IllegalArgumentException("its character " + (i + 1) + " is not a Base58 digit");
            }
            zeros += digit == 0 && value.signum() == 0 ? 1 : 0;
            value = value.multiply(BASE).add(BigInteger.valueOf(digit));
        }
        final byte[] digits = value.toByteArray();
        final int sign = digits[0] == 0 ? 1 : 0;
        final byte[] checked = new byte[zeros + digits.length - sign];
        System.arraycopy(digits, sign, checked, zeros, digits.length - sign);
        final int length = checked.length - CHECKSUM_LENGTH;
        if (text.length() > MAX_LENGTH
                || length < 0
                || !Arrays.equals(
                        checksum(Arrays.copyOf(checked, length)),
                        Arrays.copyOfRange(checked, length, checked.length))) {
            throw new IllegalArgumentException("its checksum is wrong: it is mistyped or cut off");
        }
        return Arrays.copyOf(checked, length);
    }

    private static byte[] checksum(final byte[] bytes) {
        return Arrays.copyOf(Secp256k1.sha256(Secp256k1.sha256(bytes)), CHECKSUM_LENGTH);
    }
}
