package io.unidatum.exchange.accounts;

import java.net.IDN;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Decides which e-mail addresses the exchange writes to, and which of them name the same user. Thread safe. */
final class EmailAddresses {
    private static final int MAX_LENGTH = 254;
    private static final int MAX_MAILBOX_LENGTH = 64;
    private static final String ATOM = "[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+";
    private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    /** A mailbox of RFC 5321, without quoting or an IP address. A top-level domain begins with a letter. */
    private static final Pattern MAILBOX =
            Pattern.compile(ATOM + "(\\." + ATOM + ")*@(" + LABEL + "\\.)+(?=[A-Za-z].)" + LABEL);

    private EmailAddresses() {}

    /** Normalises an e-mail address into its lookup key. Keys are stored, so this function must not change. */
    static String keyOf(final String email) {
        return ascii(email.strip()).toLowerCase(Locale.ROOT);
    }

    /**
     * Validates an e-mail address and returns its ASCII form. Non-ASCII characters are allowed only in the domain: the
     * local part has no ASCII encoding, and servers could deliver to a different mailbox.
     */
    static String check(final String text) {
        final String given = text.strip();
        final String email = ascii(given);
        if (email.length() > MAX_LENGTH
                || email.indexOf('@') > MAX_MAILBOX_LENGTH
                || !MAILBOX.matcher(email).matches()) {
            throw RequestRefusal.invalid(
                    "email",
                    "this is not an e-mail address that the exchange can write to: enter one such as name@example.com,"
                            + " without accents before the @");
        }
        if (!readableDomain(email).equals(readableDomain(given))) {
            throw RequestRefusal.invalid(
                    "domain",
                    "e-mail for this domain could reach another one, as happens with ß and ς: enter the domain in its"
                            + " ASCII form, which begins with xn--");
        }
        return email;
    }

    /**
     * Returns the domain in lower-case Unicode. {@link IDN} implements IDNA 2003, which replaces or removes characters
     * that today's domains can contain. Such a conversion names another domain, and changes this result.
     */
    private static String readableDomain(final String email) {
        final StringBuilder readable = new StringBuilder();
        for (final String label : email.substring(email.lastIndexOf('@') + 1).split("\\.")) {
            final boolean isAscii = label.chars().allMatch(letter -> letter < 0x80);
            readable.append(isAscii ? IDN.toUnicode(label) : label).append('.');
        }
        return Normalizer.normalize(readable.toString().toLowerCase(Locale.ROOT), Normalizer.Form.NFC);
    }

    private static String ascii(final String email) {
        final int domain = email.lastIndexOf('@') + 1;
        try {
            return email.substring(0, domain) + IDN.toASCII(email.substring(domain));
        } catch (final IllegalArgumentException ex) {
            return email;
        }
    }
}
