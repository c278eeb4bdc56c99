package io.unidatum.exchange.runtime.bank;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.validator.routines.IBANValidator;
import org.apache.commons.validator.routines.checkdigit.IBANCheckDigit;

/** Reads international bank account numbers (ISO 13616) as people type them. Stateless. */
public final class Iban {
    private static final Pattern SEPARATORS = Pattern.compile("(?i)^\\s*IBAN\\s*:?|[\\s\\p{Cf}\\p{Pd}.]");
    private static final Pattern SHAPE = Pattern.compile("[A-Za-z]{2}[0-9]{2}[A-Za-z0-9]{11,30}");
    private static final Pattern CANDIDATE = Pattern.compile("[A-Za-z]{2}(?=.?[0-9])[A-Za-z0-9]+");
    private static final Pattern COMPACT = Pattern.compile("[A-Za-z0-9]*");

    /** The first letters do not count, because phones capitalise them. */
    private static final Pattern MIXED_CASE = Pattern.compile("..(?=.*[a-z])(?=.*[A-Z]).*");

    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());
    private static final IBANValidator FORMATS = new IBANValidator();

    static {
        // The library lacks the registry's change that allows letters in Brazil's bank codes.
        FORMATS.setValidator("BR", 29, "BR\\d{2}[A-Z0-9]{8}\\d{15}[A-Z0-9]{2}");
    }

    private Iban() {}

    /**
     * Returns an IBAN in its electronic form, and any other address unchanged. Some coins' addresses look like an IBAN
     * and depend on their case, so letters and digits alone are rewritten only in a payment to a bank.
     *
     * <p>An address that is close to its country's format is always checked. If no format is known for the country,
     * only the check digits count, so that a country's first IBANs need no new release.
     *
     * @param isToBank whether the address is known to be a bank account.
     * @throws IllegalArgumentException if it is a mistyped IBAN. The message is for the customer.
     */
    public static String normalise(final String address, final boolean isToBank) {
        final String compact = SEPARATORS
                .matcher(Normalizer.normalize(address, Normalizer.Form.NFKC))
                .replaceAll("");
        if (!CANDIDATE.matcher(compact).matches()) {
            return address;
        }
        final String iban = compact.toUpperCase(Locale.ROOT);
        final boolean isIban = !mayBeOfACoin(address, isToBank) && hasShape(iban) && hasCountry(iban);
        final String fault = isIban || resemblesOne(iban) ? fault(iban) : null;
        if (fault != null) {
            throw new IllegalArgumentException("this IBAN is mistyped: " + fault);
        }
        return isIban ? iban : address;
    }

    /** Whether a text without separators begins and is as long as an IBAN, in any letter case. */
    public static boolean hasShape(final String text) {
        return SHAPE.matcher(text).matches();
    }

    /** Whether a text without separators is an IBAN, in any letter case. */
    public static boolean isValid(final String text) {
        if (!hasShape(text)) {
            return false;
        }
        final String iban = text.toUpperCase(Locale.ROOT);
        return hasCountry(iban) && fault(iban) == null;
    }

    /** Kosovo has IBANs, but no ISO code. */
    private static boolean hasCountry(final String iban) {
        return FORMATS.hasValidator(iban) || COUNTRIES.contains(iban.substring(0, 2));
    }

    private static boolean mayBeOfACoin(final String address, final boolean isToBank) {
        return COMPACT.matcher(address).matches()
                && (!isToBank || MIXED_CASE.matcher(address).matches());
    }

    /** Whether a text has about the length of its country's IBANs, and more digits than a coin's address has. */
    private static boolean resemblesOne(final String text) {
        return FORMATS.hasValidator(text)
                && Math.abs(text.length() - FORMATS.getValidator(text).getIbanLength()) <= 1
                && text.chars().filter(Character::isDigit).count() * 2 > text.length();
    }

    /** Returns what is wrong with an IBAN, in words for the customer, or null if nothing is. */
    private static String fault(final String iban) {
        final String others = "those that begin with " + iban.substring(0, 2);
        return switch (FORMATS.validate(iban)) {
            case INVALID_LENGTH ->
                "it has " + iban.length() + " characters, but " + others + " have "
                        + FORMATS.getValidator(iban).getIbanLength();
            case INVALID_PATTERN -> "it has a letter where " + others + " have a digit, or the reverse";
            default -> IBANCheckDigit.IBAN_CHECK_DIGIT.isValid(iban) ? null : "its check digits do not match";
        };
    }
}
