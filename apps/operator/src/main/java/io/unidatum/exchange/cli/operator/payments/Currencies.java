package io.unidatum.exchange.cli.operator.payments;

import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the currency that a file names with the asset that is being credited. */
final class Currencies {
    private static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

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
        return CODES.contains(upper) || SIGNS.containsKey(upper);
    }

    static boolean means(final String text, final String asset) {
        final String assets = SIGNS.get(text.toUpperCase(Locale.ROOT));
        return text.equalsIgnoreCase(asset) || assets != null && asset.matches(assets);
    }
}
