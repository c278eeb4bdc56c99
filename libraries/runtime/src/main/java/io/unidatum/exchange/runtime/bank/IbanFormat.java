package io.unidatum.exchange.runtime.bank;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The format of one country's IBANs. Its methods take ASCII digits and upper-case letters.
 *
 * @param kinds one letter for each position: {@code n} for a digit, {@code a} for a letter, {@code c} for either.
 */
record IbanFormat(String country, String kinds) {
    /**
     * What follows the check digits in each country of SWIFT's IBAN Registry, with adjacent fields of one kind merged.
     * Taken from the registry's copy in schwifty 2026.10.1. Release 101, in python-stdnum 2.2, is the same except for a
     * stricter Brazil.
     */
    private static final String REGISTRY = """
            AD:8n12c AE:19n AL:8n16c AT:16n AZ:4a20c BA:16n BE:12n BG:4a6n8c BH:4a14c BI:23n BR:8c15n2c BY:4c4n16c
            CH:5n12c CR:18n CY:8n16c CZ:20n DE:18n DJ:23n DK:14n DO:4c20n EE:16n EG:25n ES:20n FI:14n FK:2a12n
            FO:14n FR:10n11c2n GB:4a14n GE:2a16n GI:4a15c GL:14n GR:7n16c GT:24c HN:4a20n HR:17n HU:24n IE:4a14n
            IL:19n IQ:4a15n IS:22n IT:1a10n12c JO:4a4n18c KW:4a22c KZ:3n13c LB:4n20c LC:4a24c LI:5n12c LT:16n
            LU:3n13c LV:4a13c LY:21n MC:10n11c2n MD:20c ME:18n MK:3n10c2n MN:16n MR:23n MT:4a5n18c MU:4a19n3a
            NI:4a20n NL:4a10n NO:11n OM:3n16c PK:4a16c PL:24n PS:4a21c PT:21n QA:4a21c RO:4a16c RS:18n RU:14n15c
            SA:2n18c SC:4a20n3a SD:14n SE:20n SI:15n SK:20n SM:1a10n12c SO:19n ST:21n SV:4a20n TL:19n TN:20n
            TR:6n16c UA:6n19c VA:18n VG:4a16n XK:16n YE:4a4n18c""";

    private static final String COUNTRY_AND_CHECK_DIGITS = "aann";
    private static final int MAX_TYPING_ERRORS = 2;
    private static final Pattern FIELD = Pattern.compile("(\\d+)([nac])");
    private static final Map<String, IbanFormat> BY_COUNTRY = Stream.of(REGISTRY.split("\\s+"))
            .map(IbanFormat::parse)
            .collect(Collectors.toUnmodifiableMap(IbanFormat::country, format -> format));

    /** Returns the format for a country's code, or null if the registry has none. */
    static IbanFormat of(final String country) {
        return BY_COUNTRY.get(country);
    }

    private static IbanFormat parse(final String entry) {
        final String[] parts = entry.split(":");
        final String kinds =
                FIELD.matcher(parts[1]).replaceAll(field -> field.group(2).repeat(Integer.parseInt(field.group(1))));
        return new IbanFormat(parts[0], COUNTRY_AND_CHECK_DIGITS + kinds);
    }

    /** Whether a text is so close to this format that it must be meant as an IBAN, and not as a coin's address. */
    boolean resembles(final String text) {
        return Math.abs(text.length() - kinds.length()) <= 1 && misfits(text).count() <= MAX_TYPING_ERRORS;
    }

    /** Returns how a text departs from this format, in words for the customer, or null if it fits. */
    String fault(final String text) {
        if (text.length() != kinds.length()) {
            return "it has " + text.length() + " characters, but those that begin with " + country + " have "
                    + kinds.length();
        }
        return misfits(text)
                .mapToObj(at -> "character " + (at + 1) + " must be a " + (kinds.charAt(at) == 'n' ? "digit" : "letter")
                        + ", not " + text.charAt(at))
                .findFirst()
                .orElse(null);
    }

    private IntStream misfits(final String text) {
        return IntStream.range(0, Math.min(text.length(), kinds.length()))
                .filter(at -> kinds.charAt(at) == (Character.isDigit(text.charAt(at)) ? 'a' : 'n'));
    }
}
