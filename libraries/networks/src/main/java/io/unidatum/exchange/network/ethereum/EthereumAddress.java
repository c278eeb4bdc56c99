package io.unidatum.exchange.network.ethereum;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.digests.KeccakDigest;

/** Derives and validates addresses with the mixed-case checksum of EIP-55. */
public final class EthereumAddress {
    private static final Pattern FORM = Pattern.compile("0[xX][0-9a-fA-F]{40}");
    private static final int LENGTH = 20;
    private static final int PREFIX = 2;
    private static final int FIRST_UPPER = 8;

    private EthereumAddress() {}

    /** Returns the address of a public key, which is given as its x and y coordinates (64 bytes). */
    public static String of(final byte[] publicKey) {
        final byte[] hash = keccak(publicKey);
        return checked(HexFormat.of().formatHex(hash, hash.length - LENGTH, hash.length));
    }

    /**
     * Returns the checksummed address; empty if it is invalid. All-lowercase or all-uppercase input has no checksum.
     */
    public static Optional<String> canonical(final String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        final String digits = text.substring(PREFIX);
        final String checked = checked(digits.toLowerCase(Locale.ROOT));
        final boolean hasChecksum =
                !digits.equals(digits.toLowerCase(Locale.ROOT)) && !digits.equals(digits.toUpperCase(Locale.ROOT));
        return hasChecksum && !checked.endsWith(digits) ? Optional.empty() : Optional.of(checked);
    }

    /** Extracts the address from the last 20 bytes of a 32-byte log topic. */
    static String ofWord(final String word) {
        return checked(word.substring(word.length() - 2 * LENGTH).toLowerCase(Locale.ROOT));
    }

    public static byte[] keccak(final byte[] bytes) {
        final KeccakDigest digest = new KeccakDigest(256);
        digest.update(bytes, 0, bytes.length);
        final byte[] hash = new byte[digest.getDigestSize()];
        digest.doFinal(hash, 0);
        return hash;
    }

    private static String checked(final String digits) {
        final String hash = HexFormat.of().formatHex(keccak(digits.getBytes(StandardCharsets.US_ASCII)));
        final char[] text = Arrays.copyOf(("0x" + digits).toCharArray(), PREFIX + digits.length());
        for (int i = 0; i < digits.length(); i++) {
            if (Character.digit(hash.charAt(i), 16) >= FIRST_UPPER) {
                text[PREFIX + i] = Character.toUpperCase(text[PREFIX + i]);
            }
        }
        return new String(text);
    }
}
