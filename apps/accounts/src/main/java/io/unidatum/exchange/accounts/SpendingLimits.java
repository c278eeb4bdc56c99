package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.SpendingLimit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses the spending limits of a new key. Parsing is strict, because a misread limit could leave the key unrestricted.
 * Stateless.
 */
final class SpendingLimits {
    static final String FIELD = "spending_limits";

    private static final Set<String> NAMES = Set.of("asset", "amount", "period");

    private SpendingLimits() {}

    /** Returns the requested limits, or an empty list if there are none. */
    static List<SpendingLimit> of(final AccountsRequest request) {
        final JsonNode given = request.body().path(FIELD);
        if (given.isMissingNode() || given.isNull()) {
            return List.of();
        }
        if (!given.isArray() || given.size() > SpendingLimit.MAX_PER_KEY) {
            throw RequestRefusal.invalid(
                    FIELD, FIELD + " must be a list of at most " + SpendingLimit.MAX_PER_KEY + " limits");
        }
        final Map<String, SpendingLimit> limits = new LinkedHashMap<>();
        for (final JsonNode each : given) {
            final SpendingLimit limit = read(each);
            if (limits.put(limit.asset(), limit) != null) {
                throw RequestRefusal.invalid(
                        FIELD, limit.asset() + " has two spending limits: give one for each asset");
            }
        }
        return List.copyOf(limits.values());
    }

    private static SpendingLimit read(final JsonNode limit) {
        // Reject fractional JSON numbers: they were parsed as doubles and may have lost precision.
        if (!limit.properties().stream().allMatch(field -> NAMES.contains(field.getKey()))
                || limit.path("amount").isFloatingPointNumber()) {
            throw RequestRefusal.invalid(
                    FIELD, "a spending limit has the strings asset, amount and period, and nothing else");
        }
        try {
            return SpendingLimit.parse(
                    limit.path("asset").asText(),
                    limit.path("amount").asText(),
                    limit.hasNonNull("period") ? limit.get("period").asText() : null);
        } catch (final IllegalArgumentException ex) {
            throw RequestRefusal.invalid(FIELD, ex.getMessage());
        }
    }
}
