package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.protocol.Decimal8;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps asset names to amounts, in units of 10<sup>-8</sup>. */
public record AssetAmounts(Map<String, Long> units) {
    /** The empty set of amounts. */
    public static final AssetAmounts NONE = new AssetAmounts(Map.of());

    private static final Pattern AMOUNT = Pattern.compile("([A-Z0-9]{1,8})=([0-9.]{1,20})");

    public AssetAmounts {
        units = Map.copyOf(units);
    }

    /**
     * Parses a list of amounts.
     *
     * @param text a list such as {@code USD=1000,BTC=0.05}, or {@code none}.
     * @throws IllegalArgumentException if it is malformed, or has an asset twice.
     */
    public static AssetAmounts of(final String text) {
        if (text.equals("none")) {
            return NONE;
        }
        final Map<String, Long> units = new TreeMap<>();
        for (final String part : text.toUpperCase(Locale.ROOT).split(" *, *")) {
            final Matcher matcher = AMOUNT.matcher(part.strip());
            if (!matcher.matches() || units.containsKey(matcher.group(1))) {
                throw new IllegalArgumentException();
            }
            try {
                units.put(matcher.group(1), Decimal8.parse(matcher.group(2)));
            } catch (final ArithmeticException ex) {
                throw new IllegalArgumentException(ex);
            }
        }
        return new AssetAmounts(units);
    }

    @Override
    public String toString() {
        return units.isEmpty() ? "none" : units.toString();
    }
}
