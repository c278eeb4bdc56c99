package io.unidatum.exchange.cli.operator.recovery.losses;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongBinaryOperator;

/**
 * Compares lost limits and rules with the restored ones, field by field.
 *
 * @param changes all lost changes, oldest first.
 */
public record RestoredTerms(RestoredLedger ledger, List<RecordedChange> changes) {
    // Each of these takes the restored value and the lost one, and returns the stricter.
    private static final LongBinaryOperator LOWER = Math::min;
    private static final LongBinaryOperator HIGHER = Math::max;
    private static final LongBinaryOperator LOWER_LIMIT = RestoredTerms::lowerLimit;
    private static final LongBinaryOperator NO_RESTRICTION = (restored, lost) -> restored;

    /** Each query returns the restored values under the names of the audit. It refers to the change as {@code lost}. */
    private static final String ROW = """
            SELECT to_jsonb(terms) FROM (SELECT ?::bigint AS account, ?::bigint AS instrument, ?::text AS market,
              ?::integer AS asset, ?::text AS asset_name) lost, LATERAL (%s) terms""";

    private static final String OF_MARKET =
            " FROM instruments WHERE instrument_id = lost.instrument AND symbol = lost.market";

    /** The account's default limits apply to a market that has none of its own. */
    private static final String LIMITS = """
            SELECT max_order_quantity AS "maxOrderQuantity", max_order_notional AS "maxOrderNotional",
              max_position AS "maxPosition", instrument_id <> 0 AS "areOwn"
            FROM accounts a LEFT JOIN account_limits l ON l.account_id = a.account_id
              AND instrument_id IN (0, lost.instrument)
              AND (max_order_quantity, max_order_notional, max_position) <> (0, 0, 0)
            WHERE a.account_id = lost.account AND (lost.instrument = 0 OR EXISTS (SELECT %s))
            ORDER BY instrument_id DESC LIMIT 1""".formatted(OF_MARKET);

    private static final String ACCOUNT = """
            SELECT fee_tier AS "feeTier", max_open_orders AS "maxOpenOrders",
              max_orders_per_second AS "maxOrdersPerSecond", status AS "restoredStatus"
            FROM accounts WHERE account_id = lost.account""";
    private static final String WITHDRAWALS = """
            SELECT fee, minimum, daily_limit AS "dailyLimit", enabled
            FROM assets LEFT JOIN withdrawal_rules USING (asset_id)
            WHERE asset_id = lost.asset AND name = lost.asset_name""";
    private static final String MARKET_RULES = """
            SELECT max_order_quantity AS "maxOrderQuantity", protection_band AS "protectionBand", collar,
              halt_duration_ns AS "haltDurationNs", auction_duration_ns AS "auctionDurationNs"
            """ + OF_MARKET;
    private static final String MARKET_TERMS = """
            SELECT tick_size AS "tickSize", lot_size AS "lotSize", min_notional AS "minNotional"
            """ + OF_MARKET;

    private static final Map<String, Kind> KINDS = Map.of(
            RecordedChange.ACCOUNT,
            new Kind(
                    ACCOUNT,
                    Map.of("feeTier", NO_RESTRICTION, "maxOpenOrders", LOWER_LIMIT, "maxOrdersPerSecond", LOWER_LIMIT)),
            RecordedChange.ACCOUNT_LIMITS,
            new Kind(
                    LIMITS,
                    Map.of(
                            "maxOrderQuantity",
                            LOWER_LIMIT,
                            "maxOrderNotional",
                            LOWER_LIMIT,
                            "maxPosition",
                            LOWER_LIMIT)),
            RecordedChange.WITHDRAWAL_RULES,
            new Kind(
                    WITHDRAWALS,
                    Map.of("fee", NO_RESTRICTION, "minimum", HIGHER, "dailyLimit", LOWER_LIMIT, "enabled", LOWER)),
            RecordedChange.MARKET_RULES,
            new Kind(
                    MARKET_RULES,
                    Map.of(
                            "maxOrderQuantity", LOWER,
                            "protectionBand", LOWER,
                            "collar", LOWER_LIMIT,
                            "haltDurationNs", NO_RESTRICTION,
                            "auctionDurationNs", NO_RESTRICTION)),
            RecordedChange.MARKET_TERMS,
            new Kind(
                    MARKET_TERMS,
                    Map.of("tickSize", NO_RESTRICTION, "lotSize", NO_RESTRICTION, "minNotional", HIGHER)));

    private record Kind(String query, Map<String, LongBinaryOperator> stricter) {}

    /**
     * The result of a comparison.
     *
     * @param stricter the lost change with the stricter value in each field. An account also has its restored status.
     * @param restricts whether that differs from the restored terms.
     * @param grants whether that differs from the lost terms.
     */
    public record Comparison(RecordedChange stricter, boolean restricts, boolean grants) {}

    /** Returns the lower of two limits, where 0 stands for no limit. */
    public static long lowerLimit(final long one, final long other) {
        return one == 0 || other == 0 ? Math.max(one, other) : Math.min(one, other);
    }

    /** Returns nothing if the change is of another kind, or if its account, asset or market is lost too. */
    public Optional<Comparison> compare(final RecordedChange lost) throws SQLException {
        final Kind kind = KINDS.get(lost.event());
        final JsonNode restored = kind == null ? null : read(kind, lost, lost.number("instrumentId"));
        if (restored == null) {
            return Optional.empty();
        }
        if (!removesOwnLimits(lost, kind)) {
            return Optional.of(compare(kind, restored, lost, lost.details()));
        }
        if (!restored.path("areOwn").asBoolean()) {
            return Optional.of(new Comparison(lost, false, false));
        }
        final Comparison withDefaults = compare(kind, restored, lost, defaultLimits(kind, lost));
        return Optional.of(new Comparison(withDefaults.stricter(), withDefaults.restricts(), true));
    }

    private static Comparison compare(
            final Kind kind, final JsonNode restored, final RecordedChange lost, final JsonNode lostValues) {
        final ObjectNode fields = lost.details().deepCopy();
        fields.setAll((ObjectNode) restored);
        boolean restricts = false;
        boolean grants = false;
        for (final Map.Entry<String, LongBinaryOperator> field : kind.stricter().entrySet()) {
            final long restoredValue = restored.path(field.getKey()).asLong();
            final long lostValue = lostValues.path(field.getKey()).asLong();
            final long value = field.getValue().applyAsLong(restoredValue, lostValue);
            fields.put(field.getKey(), value);
            restricts |= value != restoredValue;
            grants |= value != lostValue;
        }
        return new Comparison(lost.with(fields), restricts, grants);
    }

    private static boolean removesOwnLimits(final RecordedChange lost, final Kind kind) {
        return lost.is(RecordedChange.ACCOUNT_LIMITS)
                && lost.number("instrumentId") != 0
                && kind.stricter().keySet().stream().allMatch(limit -> lost.number(limit) == 0);
    }

    /** Returns the default limits that the account had when its changes were lost. */
    private JsonNode defaultLimits(final Kind kind, final RecordedChange lost) throws SQLException {
        final Optional<RecordedChange> changed = changes.stream()
                .filter(other -> other.is(lost.event()) && other.account() == lost.account())
                .filter(other -> other.number("instrumentId") == 0)
                .reduce((earlier, later) -> later);
        return changed.isPresent() ? changed.get().details() : read(kind, lost, 0);
    }

    private JsonNode read(final Kind kind, final RecordedChange lost, final long instrument) throws SQLException {
        return Sql.find(
                ledger.connection(),
                ROW.formatted(kind.query()),
                row -> RecordedChange.json(row, 1),
                lost.account(),
                instrument,
                lost.text("market"),
                lost.number("assetId"),
                lost.text("asset"));
    }
}
