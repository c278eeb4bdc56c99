package io.unidatum.exchange.runtime.bank;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads international bank account numbers (ISO 13616) as people type them. Stateless. */
public final class Iban {
    private static final Pattern SEPARATORS = Pattern.compile("(?i)^\\s*IBAN\\s*:?|[\\s\\p{Cf}\\p{Pd}.]");
    private static final Pattern SHAPE = Pattern.compile("[A-Za-z]{2}[0-9]{2}[A-Za-z0-9]{11,30}");
    private static final Pattern CANDIDATE = Pattern.compile("[A-Za-z]{2}(?=.?[0-9])[A-Za-z0-9]+");
    private static final Pattern COMPACT = Pattern.compile("[A-Za-z0-9]*");

    /** The first letters do not count, because phones capitalise them. */
    private static final Pattern MIXED_CASE = Pattern.compile("..(?=.*[a-z])(?=.*[A-Z]).*");

    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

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
        final String country = iban.substring(0, 2);
        final IbanFormat format = IbanFormat.of(country);
        final boolean isIban = !mayBeOfACoin(address, isToBank)
                && SHAPE.matcher(iban).matches()
                && (format != null || COUNTRIES.contains(country));
        if (isIban || format != null && format.resembles(iban)) {
            check(iban, format);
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
        final String country = iban.substring(0, 2);
        final IbanFormat format = IbanFormat.of(country);
        return (format == null ? COUNTRIES.contains(country) : format.fault(iban) == null) && Mod97.isValid(iban);
    }

    private static boolean mayBeOfACoin(final String address, final boolean isToBank) {
        return COMPACT.matcher(address).matches()
                && (!isToBank || MIXED_CASE.matcher(address).matches());
    }

    private static void check(final String iban, final IbanFormat format) {
        final String fault = format == null ? null : format.fault(iban);
        if (fault != null) {
            throw new IllegalArgumentException("this IBAN is mistyped: " + fault);
        }
        if (!Mod97.isValid(iban)) {
            throw new IllegalArgumentException("this IBAN is mistyped: its check digits do not match");
        }
    }
}
