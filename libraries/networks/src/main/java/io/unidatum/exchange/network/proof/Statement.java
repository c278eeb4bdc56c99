package io.unidatum.exchange.network.proof;

import io.unidatum.exchange.network.keys.Secp256k1;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The exchange's liabilities at one journal sequence. The signer builds the text from these fields itself, so a caller
 * cannot obtain a signature on arbitrary data.
 *
 * @param timeS seconds since 1970.
 * @param previous {@link #hash} of the statement before; {@link #NO_PREVIOUS} for the first.
 */
public record Statement(long number, long timeS, long sequence, String previous, List<Liability> liabilities) {
    public static final String NO_PREVIOUS = "0".repeat(64);

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern ASSET = Pattern.compile("[A-Z0-9]{1,16}");
    private static final int DECIMALS = 8;

    /** The root of an asset's sum tree; the total is in base units. */
    public record Liability(String asset, long total, String root) {
        public Liability {
            check(asset != null && ASSET.matcher(asset).matches(), "an asset's name is malformed");
            check(total > 0, "a total must be above 0");
            check(root != null && HASH.matcher(root).matches(), "a root must be 64 hex digits");
        }
    }

    /** Throws {@link IllegalArgumentException} if a field is malformed. */
    public Statement {
        check(previous != null && HASH.matcher(previous).matches(), "previous must be 64 hex digits");
        liabilities = List.copyOf(liabilities);
        check(
                liabilities.stream().map(Liability::asset).distinct().count() == liabilities.size(),
                "an asset is listed twice");
    }

    /** Returns the text to sign, which includes the signer's public key in hex. */
    public String text(final String key) {
        final StringBuilder text = new StringBuilder("Proof of liabilities, version 1\nkey " + key + "\nnumber "
                + number + "\ntime " + Instant.ofEpochSecond(timeS) + "\nsequence " + sequence + "\nprevious "
                + previous + "\n");
        for (final Liability each : liabilities) {
            final String total = BigDecimal.valueOf(each.total(), DECIMALS)
                    .stripTrailingZeros()
                    .toPlainString();
            text.append("asset " + each.asset() + " " + total + " " + each.root() + "\n");
        }
        return text.toString();
    }

    /** SHA-256 of a statement's text, in hex. */
    public static String hash(final String text) {
        return HexFormat.of().formatHex(Secp256k1.sha256(text.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Returns the message that the reserve addresses sign. It is not a valid transaction on any network. */
    public static String reservesMessage(final String text) {
        return "This address holds reserves for statement " + hash(text);
    }

    private static void check(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
