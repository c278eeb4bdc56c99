package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Amounts by asset name, in units of 10<sup>-8</sup> and in the order of the names. Immutable. */
public record FundAmounts(Map<String, Long> units) {
    /** No amounts. */
    public static final FundAmounts NONE = new FundAmounts(Map.of());

    /** Copies the amounts. */
    public FundAmounts {
        units = Collections.unmodifiableMap(new TreeMap<>(units));
    }

    /** Reads the text that {@link #toString} has written. */
    static FundAmounts parse(final String text) {
        return new FundAmounts(Stream.of(text.split(", "))
                .filter(part -> !part.isEmpty())
                .map(part -> part.split(" "))
                .collect(Collectors.toMap(words -> words[1], words -> Decimal8.parse(words[0]))));
    }

    /** Reads an optional field of a request, in the form of {@link #toJson}. */
    static FundAmounts of(final AccountsRequest request, final String field) {
        final JsonNode given = request.body().path(field);
        if (given.isMissingNode() || given.isNull()) {
            return NONE;
        }
        final RequestRefusal refusal = RequestRefusal.invalid(
                field, field + " must list each asset once, with the strings asset and amount, and amounts above 0");
        if (!given.isArray()) {
            throw refusal;
        }
        final Map<String, Long> units = new HashMap<>();
        for (final JsonNode each : given) {
            final long amount = amount(each.path("amount"));
            if (each.size() != 2
                    || !each.path("asset").isTextual()
                    || amount <= 0
                    || units.put(each.path("asset").textValue(), amount) != null) {
                throw refusal;
            }
        }
        return new FundAmounts(units);
    }

    private static long amount(final JsonNode text) {
        try {
            return text.isTextual() ? Decimal8.parse(text.textValue()) : 0;
        } catch (final ArithmeticException | NumberFormatException ex) {
            return 0;
        }
    }

    /** Whether there is no amount. */
    public boolean isEmpty() {
        return units.isEmpty();
    }

    /** Whether, for every asset, this amount is at least as large as the other's. */
    boolean cover(final FundAmounts other) {
        return other.units.entrySet().stream()
                .allMatch(each -> each.getValue() <= units.getOrDefault(each.getKey(), 0L));
    }

    List<Map<String, String>> toJson() {
        return units.entrySet().stream()
                .map(each -> Map.of("asset", each.getKey(), "amount", Decimal8.format(each.getValue())))
                .toList();
    }

    /** Returns a text such as {@code 0.00000001 BTC, 0.4 USD}. */
    @Override
    public String toString() {
        return units.entrySet().stream()
                .map(each -> Decimal8.format(each.getValue()) + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }
}
