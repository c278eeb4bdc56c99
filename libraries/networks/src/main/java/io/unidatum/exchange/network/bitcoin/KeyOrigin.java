package io.unidatum.exchange.network.bitcoin;

import io.unidatum.exchange.network.keys.Bip32PublicKey;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A public key with the fingerprint and path by which a hardware wallet finds its private key. Immutable. */
public final class KeyOrigin {
    private static final int HARDENED = 0x8000_0000;
    private static final Pattern EXPRESSION = Pattern.compile("\\[([0-9a-fA-F]{8})((?:/\\d{1,9}[hH']?){0,16})]"
            + "(?:(0[23][0-9a-fA-F]{64})|(xpub\\w+)((?:/\\d{1,9}){0,16}))");

    private final byte[] key;
    private final byte[] origin;

    private KeyOrigin(final byte[] key, final String fingerprint, final int[] path) {
        this.key = key;
        final ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES * (1 + path.length));
        buffer.order(ByteOrder.LITTLE_ENDIAN).put(HexFormat.of().parseHex(fingerprint));
        buffer.asIntBuffer().put(path);
        origin = buffer.array();
    }

    /**
     * Parses a key as output descriptors write it (BIP 380): its origin in brackets, and then either a compressed
     * public key in hex or an extended public key with the rest of the path.
     *
     * @throws IllegalArgumentException if it is invalid. The message never quotes the text, which could be a private
     *     key.
     */
    public static KeyOrigin parse(final String text) {
        final Matcher parts = EXPRESSION.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "write the public key with its fingerprint and path, such as [d34db33f/84h/0h/0h]xpub.../0/0");
        }
        if (parts.group(3) != null) {
            return new KeyOrigin(HexFormat.of().parseHex(parts.group(3)), parts.group(1), path(parts.group(2)));
        }
        Bip32PublicKey key = Bip32PublicKey.parse(parts.group(4));
        for (final int number : path(parts.group(5))) {
            key = key.child(number);
        }
        return new KeyOrigin(key.compressed(), parts.group(1), path(parts.group(2) + parts.group(5)));
    }

    /** Returns the key's P2WPKH address. */
    public String address(final BitcoinChain chain) {
        return BitcoinAddress.of(key, chain);
    }

    byte[] key() {
        return key.clone();
    }

    /** Returns the fingerprint and the path as a PSBT encodes them. */
    byte[] origin() {
        return origin.clone();
    }

    private static int[] path(final String text) {
        return Pattern.compile("(\\d+)([hH'])?")
                .matcher(text)
                .results()
                .mapToInt(step -> Integer.parseInt(step.group(1)) | (step.group(2) == null ? 0 : HARDENED))
                .toArray();
    }
}
