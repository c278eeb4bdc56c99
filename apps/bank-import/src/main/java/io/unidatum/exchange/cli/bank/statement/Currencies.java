package io.unidatum.exchange.cli.bank.statement;

import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the currency that a file names with the asset that is being credited. */
final class Currencies {
    /** The currencies that countries use today, by their codes. */
    private static final Map<String, Currency> CURRENT = Stream.of(Locale.getISOCountries())
            .map(country ->
                    Currency.getInstance(new Locale.Builder().setRegion(country).build()))
            .filter(Objects::nonNull)
            .distinct()
            .collect(Collectors.toMap(Currency::getCurrencyCode, Function.identity()));

    /** The assets that each sign can stand for, as a regular expression. */
    private static final Map<String, String> SIGNS = Map.ofEntries(
            Map.entry("$", ".*USD.*|AUD|CAD|HKD|MXN|NZD|SGD"),
            Map.entry("US$", ".*USD.*"),
            Map.entry("€", "EUR.*"),
            Map.entry("EURO", "EUR"),
            Map.entry("£", "GBP.*"),
            Map.entry("¥", "JPY|CNY"),
            Map.entry("₹", "INR"),
            Map.entry("₺", "TRY"),
            Map.entry("TL", "TRY"),
            Map.entry("R$", "BRL"),
            Map.entry("FT", "HUF"),
            Map.entry("KR", "DKK|ISK|NOK|SEK"),
            Map.entry("KČ", "CZK"),
            Map.entry("ZŁ", "PLN"));

    private Currencies() {}

    /** Whether a text is a currency's code or sign. */
    static boolean isKnown(final String text) {
        final String upper = text.toUpperCase(Locale.ROOT);
        return CURRENT.containsKey(upper) || SIGNS.containsKey(upper);
    }

    /** Returns the codes of the currencies whose names, such as "Swiss Franc", occur in a text. */
    static Stream<String> spelledOutIn(final String text) {
        final String lower = text.toLowerCase(Locale.ROOT);
        // "Euro" alone occurs in the names of banks and companies.
        return CURRENT.values().stream()
                .filter(currency -> !currency.getCurrencyCode().equals("EUR"))
                .filter(currency -> Stream.of(Locale.ENGLISH, Locale.GERMAN)
                        .anyMatch(each ->
                                lower.contains(currency.getDisplayName(each).toLowerCase(each))))
                .map(Currency::getCurrencyCode)
                .sorted();
    }

    static boolean means(final String text, final String asset) {
        final String assets = SIGNS.get(text.toUpperCase(Locale.ROOT));
        return text.equalsIgnoreCase(asset) || assets != null && asset.matches(assets);
    }
}
