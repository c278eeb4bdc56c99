package io.unidatum.exchange.settlement.decoin;

import io.unidatum.exchange.network.keys.Secp256k1;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Addresses of the DeCoin chain: {@code DEC} and 40 hex digits, or {@code DECMS} and 40 of several signers. */
public final class DecoinAddress {
    private static final Pattern FORM = Pattern.compile("DEC(MS)?[0-9a-f]{40}");

    private DecoinAddress() {}

    /** The address of a public key of 64 bytes, x and y. */
    public static String of(final byte[] publicKey) {
        return "DEC" + HexFormat.of().formatHex(Secp256k1.hash160(publicKey));
    }

    /** Says whether text has the form of an address. The node does not check recipients, so everybody else must. */
    public static boolean isValid(final String text) {
        return FORM.matcher(text).matches();
    }
}
