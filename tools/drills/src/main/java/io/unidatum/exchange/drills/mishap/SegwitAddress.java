package io.unidatum.exchange.drills.mishap;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Converts between key hashes and addresses of SegWit version 0 (BIP 173). The drill has its own code for this,
 * so that it does not judge the exchange by the exchange's.
 */
final class SegwitAddress {
    private static final String LETTERS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
    private static final int LETTER_BITS = 5;
    private static final int LETTER_MASK = 31;
    private static final int HASH_LETTERS = 32;
    private static final int CHECKSUM_LETTERS = 6;

    private SegwitAddress() {}

    /** Returns the address of a key hash of 20 bytes. */
    static String of(final String prefix, final byte[] keyHash) {
        final List<Integer> data = new ArrayList<>(List.of(0));
        data.addAll(letters(new BigInteger(1, keyHash), HASH_LETTERS));
        data.addAll(letters(BigInteger.valueOf(checksum(prefix, data)), CHECKSUM_LETTERS));
        final StringBuilder address = new StringBuilder(prefix + "1");
        data.forEach(value -> address.append(LETTERS.charAt(value)));
        return address.toString();
    }

    /** Returns the output script that pays an address, in hex. The checksum is not verified. */
    static String script(final String address) {
        final int end = address.length() - CHECKSUM_LETTERS;
        BigInteger hash = BigInteger.ZERO;
        for (final char letter : address.substring(end - HASH_LETTERS, end).toCharArray()) {
            hash = hash.shiftLeft(LETTER_BITS).add(BigInteger.valueOf(LETTERS.indexOf(letter)));
        }
        return "0014%040x".formatted(hash);
    }

    private static List<Integer> letters(final BigInteger bits, final int count) {
        final List<Integer> letters = new ArrayList<>();
        for (int i = count - 1; i >= 0; i--) {
            letters.add(bits.shiftRight(i * LETTER_BITS).intValue() & LETTER_MASK);
        }
        return letters;
    }

    private static int checksum(final String prefix, final List<Integer> data) {
        final List<Integer> values = new ArrayList<>();
        prefix.chars().forEach(letter -> values.add(letter >> LETTER_BITS));
        values.add(0);
        prefix.chars().forEach(letter -> values.add(letter & LETTER_MASK));
        values.addAll(data);
        values.addAll(Collections.nCopies(CHECKSUM_LETTERS, 0));
        int checksum = 1;
        for (final int value : values) {
            final int top = checksum >> 25;
            checksum = (checksum & 0x1ffffff) << LETTER_BITS ^ value;
            for (int bit = 0; bit < GENERATOR.length; bit++) {
                checksum ^= (top >> bit & 1) == 0 ? 0 : GENERATOR[bit];
            }
        }
        return checksum ^ 1;
    }
}
