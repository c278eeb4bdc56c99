package io.unidatum.exchange.decoin.node;

import io.unidatum.exchange.network.keys.Secp256k1;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** DeCoin addresses: {@code DEC}, or {@code DECMS} for multisig, followed by 40 hex digits. */
public final class DecoinAddress {
    private static final Pattern FORM = Pattern.compile("DEC(MS)?[0-9a-f]{40}");

    private DecoinAddress() {}

    /** Returns the address of a public key, which is given as its x and y coordinates (64 bytes). */
    public static String of(final byte[] publicKey) {
        return "DEC" + HexFormat.of().formatHex(Secp256k1.hash160(publicKey));
    }

    /** Whether the text is a well-formed address. The node does not validate recipients, so callers must. */
    public static boolean isValid(final String text) {
        return FORM.matcher(text).matches();
    }
}
