package io.unidatum.exchange.cli.bank.statement;

import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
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

    /** Shorter names, such as "Euro" and "Real", also occur in the names of banks and companies. */
    private static final int MIN_NAME_LENGTH = 5;

    /** The codes for each English and German name, and for its last word. */
    private static final Map<String, TreeSet<String>> NAMES = names();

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

    /** Returns the currencies that a text names in words. A word such as "dollars" means the asset if it can. */
    static Stream<String> spelledOutIn(final String text, final String asset) {
        final String words = " " + words(text) + " ";
        return NAMES.entrySet().stream()
                .filter(name -> words.contains(" " + name.getKey() + " ") || words.contains(" " + name.getKey() + "s "))
                .map(name -> name.getValue().contains(asset)
                        ? asset
                        : name.getValue().first());
    }

    static boolean means(final String text, final String asset) {
        final String assets = SIGNS.get(text.toUpperCase(Locale.ROOT));
        return text.equalsIgnoreCase(asset) || assets != null && asset.matches(assets);
    }

    private static Map<String, TreeSet<String>> names() {
        final Map<String, TreeSet<String>> names = new TreeMap<>();
        CURRENT.forEach((code, currency) -> Stream.of(Locale.ENGLISH, Locale.GERMAN)
                .map(locale -> words(currency.getDisplayName(locale)))
                .flatMap(name -> Stream.of(name, name.substring(name.lastIndexOf(' ') + 1)))
                .filter(name -> name.length() >= MIN_NAME_LENGTH)
                .forEach(name ->
                        names.computeIfAbsent(name, absent -> new TreeSet<>()).add(code)));
        return names;
    }

    private static String words(final String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("\\P{L}+", " ").strip();
    }
}
