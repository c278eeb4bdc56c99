package io.unidatum.exchange.runtime.bank;

import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.validator.routines.checkdigit.CheckDigitException;
import org.apache.commons.validator.routines.checkdigit.IBANCheckDigit;

/**
 * The reference that a customer quotes in a bank transfer: a creditor reference of ISO 11649, derived from the account
 * number. Customers keep it in standing orders, so the derivation must never change.
 *
 * <p>After {@code RF} and the check digits come two digits that give the account number's length plus ten, and then the
 * number. The length tells where a reference ends in running text. Padding with zeros would not, because the standard
 * lets banks drop leading zeros. Stateless.
 */
public final class CustomerReference {
    private static final String PREFIX = "RF";
    private static final int LENGTH_OFFSET = 10;
    private static final int HEAD_DIGITS = 4;
    private static final int MAX_ACCOUNT_DIGITS = 19;

    /** People write a reference in groups of digits, and banks break lines anywhere. */
    private static final String GAP = "[\\s\\p{Cf}\\p{Pd}./:]{0,4}";

    private static final Pattern START = Pattern.compile("(?i)R" + GAP + "F(?=(?:" + GAP + "[0-9]){5})");
    private static final Pattern DIGIT = Pattern.compile(GAP + "([0-9])");

    private CustomerReference() {}

    /** Returns an account's reference without spaces, such as {@code RF33141001}. */
    public static String of(final long account) {
        final String number = Long.toUnsignedString(account);
        final String body = (LENGTH_OFFSET + number.length()) + number;
        try {
            // Creditor references have the check digits of IBANs.
            return PREFIX + IBANCheckDigit.IBAN_CHECK_DIGIT.calculate(PREFIX + "00" + body) + body;
        } catch (final CheckDigitException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Returns the accounts whose references occur in a text, in any case and grouping. */
    public static Set<Long> accountsIn(final String text) {
        final String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
        final Set<Long> accounts = new LinkedHashSet<>();
        for (final Matcher start = START.matcher(plain); start.find(); ) {
            final String digits = digitsAt(plain, start.end());
            if (digits != null) {
                final long account = Long.parseUnsignedLong(digits.substring(HEAD_DIGITS));
                if (of(account).equals(PREFIX + digits)) {
                    accounts.add(account);
                }
            }
        }
        return accounts;
    }

    /** Whether a text has something that begins like a reference, which may be a mistyped one. */
    public static boolean isAttemptedIn(final String text) {
        return START.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC)).find();
    }

    /**
     * Reads the check digits, the length and the account number. Returns null if the number of digits does not match
     * the length.
     */
    private static String digitsAt(final String text, final int from) {
        final StringBuilder digits = new StringBuilder();
        final Matcher digit = DIGIT.matcher(text);
        int position = from;
        int length = HEAD_DIGITS;
        while (digits.length() < length) {
            if (!digit.region(position, text.length()).lookingAt()) {
                return null;
            }
            digits.append(digit.group(1));
            position = digit.end();
            if (digits.length() == HEAD_DIGITS) {
                final int accountDigits = Integer.parseInt(digits.substring(2)) - LENGTH_OFFSET;
                if (accountDigits < 1 || accountDigits > MAX_ACCOUNT_DIGITS) {
                    return null;
                }
                length += accountDigits;
            }
        }
        return position < text.length() && Character.isDigit(text.charAt(position)) ? null : digits.toString();
    }
}
