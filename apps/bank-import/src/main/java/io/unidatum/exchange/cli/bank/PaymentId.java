package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An operator's text that identifies a payment. A chain transaction has one id however it is spelt. Any other text
 * is a bank's reference and counts exactly as it is, because a bank may give two payments references that differ only
 * in case or punctuation.
 */
public record PaymentId(String typed) {
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}\\p{Cf}]");

    /** The blanks that copying and scripts leave around a text. */
    private static final List<String> PADDINGS = List.of("", " ", "\t", "\n", "\r", "\r\n", "\u00a0");

    /** Derives an id of 32 bytes from a text. The same text gives different ids for different purposes. */
    public static byte[] derive(final String purpose, final String text) {
        return Sha256.of(("io.unidatum.exchange " + purpose + "\n" + text).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the digits of a chain transaction in lower case, or null for a bank's reference. */
    public String transaction() {
        return TransactionCredits.digits(compact());
    }

    /** Returns the id under which the payment is booked, in hex. */
    public String hex() {
        final String transaction = transaction();
        return transaction == null ? hashOf(typed) : transaction;
    }

    public byte[] bytes() {
        return HexFormat.of().parseHex(hex());
    }

    /**
     * Returns every id under which the payment may have been booked, in hex. Earlier releases took a transaction with a
     * prefix or blanks for a bank's reference, and stored only its hash.
     */
    public Set<String> storedIds() {
        final Set<String> ids = new LinkedHashSet<>(List.of(hex(), hashOf(typed)));
        final String transaction = transaction();
        if (transaction == null) {
            return ids;
        }
        final String asTyped = compact().substring(compact().length() - transaction.length());
        for (final String digits : List.of(transaction, transaction.toUpperCase(Locale.ROOT), asTyped)) {
            for (final String prefix : List.of("", "0x", "0X")) {
                for (final String padding : PADDINGS) {
                    ids.add(hashOf(prefix + digits + padding));
                    ids.add(hashOf(padding + prefix + digits));
                    ids.add(hashOf(padding + prefix + digits + padding));
                }
            }
        }
        return ids;
    }

    /** Returns the text for statements, with the length and the characters that the journal's field allows. */
    public String readable() {
        if (transaction() != null) {
            return compact().toLowerCase(Locale.ROOT);
        }
        final StringBuilder text = new StringBuilder();
        int length = 0;
        for (final int codePoint : typed.codePoints().toArray()) {
            final String character = Character.toString(codePoint);
            final String shown =
                    ReadableTexts.isValid(character, ReadableTexts.MAX_PAYMENT_TEXT_LENGTH) ? character : "?";
            length += shown.getBytes(StandardCharsets.UTF_8).length;
            if (length > ReadableTexts.MAX_PAYMENT_TEXT_LENGTH) {
                break;
            }
            text.append(shown);
        }
        return text.toString();
    }

    /** Says whether the text was read as a transaction or as a reference, such as {@code reference "wire-1"}. */
    public String describe() {
        return transaction() == null ? "reference \"" + readable() + "\"" : "transaction " + readable();
    }

    private String compact() {
        return BLANKS.matcher(typed).replaceAll("");
    }

    private static String hashOf(final String text) {
        return HexFormat.of().formatHex(derive("deposit", text));
    }
}
