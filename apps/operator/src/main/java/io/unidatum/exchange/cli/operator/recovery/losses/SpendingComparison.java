package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Compares the lost spending limits of API keys with the restored ones. A key that has any limit can spend no other
 * asset, so a key's first limits restrict it, whereas a limit for a further asset is a grant.
 *
 * @param changes all lost changes, oldest first.
 */
public record SpendingComparison(RestoredLedger ledger, List<RecordedChange> changes) {
    private static final String HISTORY = """
            SELECT sequence, occurred_at, event, account_id, details || jsonb_build_object(
              'asset', (SELECT name FROM assets WHERE asset_id = (details ->> 'assetId')::integer))
            FROM admin_audit WHERE account_id = ? AND event = 'SpendingLimitChanged' AND details ->> 'apiKeyId' = ?
            ORDER BY sequence""";
    private static final BinaryOperator<SpendingPeriod> LONGER =
            BinaryOperator.maxBy(Comparator.comparing(SpendingPeriod::value));

    /** Returns the limits that apply the restricting part of a lost change. */
    public List<SpendingLimit> restrictions(final RecordedChange lost) throws SQLException {
        // The id of a key that has changed since may now belong to another key.
        final boolean isSameKey = ledger.latestLike(lost.ofItsKey())
                .filter(key -> key.flag("enabled") && key.time().isBefore(lost.time()))
                .isPresent();
        if (!isSameKey || isOvertaken(lost)) {
            return List.of();
        }
        final Map<String, SpendingLimit> restored = restoredLimits(lost);
        if (lost.flag("lifted")) {
            final List<String> kept = assetsLimitedSince(lost);
            return restored.values().stream()
                    .filter(limit -> !kept.isEmpty() && !kept.contains(limit.asset()) && limit.amount() > 0)
                    .map(limit -> new SpendingLimit(limit.asset(), 0, limit.period()))
                    .toList();
        }
        if (restored.isEmpty()) {
            return firstLimit(lost);
        }
        final SpendingLimit present = restored.get(lost.text("asset"));
        return Optional.ofNullable(present).map(limit -> stricter(limit, limit(lost))).stream()
                .filter(limit -> !limit.equals(present))
                .toList();
    }

    /** Whether a lost change allows more than the restored limits do once its restrictions are applied. */
    public boolean grants(final RecordedChange lost) throws SQLException {
        if (isOvertaken(lost)) {
            return false;
        }
        final Map<String, SpendingLimit> restored = restoredLimits(lost);
        if (lost.flag("lifted")) {
            return !restored.isEmpty() && assetsLimitedSince(lost).isEmpty();
        }
        final SpendingLimit present = restored.get(lost.text("asset"));
        if (present == null) {
            return restrictions(lost).stream().noneMatch(limit(lost)::equals);
        }
        return !stricter(present, limit(lost)).equals(limit(lost));
    }

    /** If all limited assets are lost too, a limit of 0 for any other asset keeps the key from spending. */
    private List<SpendingLimit> firstLimit(final RecordedChange lost) throws SQLException {
        final List<String> assets =
                Sql.list(ledger.connection(), "SELECT name FROM assets ORDER BY asset_id", row -> row.getString(1));
        if (assets.contains(lost.text("asset"))) {
            return List.of(limit(lost));
        }
        for (final RecordedChange other : ofSameKey(lost)) {
            if (assets.contains(other.text("asset")) && !isOvertaken(other)) {
                return List.of();
            }
        }
        return assets.stream()
                .limit(1)
                .map(asset -> new SpendingLimit(asset, 0, SpendingPeriod.TOTAL))
                .toList();
    }

    private boolean isOvertaken(final RecordedChange lost) throws SQLException {
        return ledger.isSuperseded(lost) || isLiftedAfter(lost, ofSameKey(lost)) || isLiftedAfter(lost, history(lost));
    }

    private static boolean isLiftedAfter(final RecordedChange lost, final List<RecordedChange> others) {
        return others.stream().anyMatch(other -> other.flag("lifted") && other.isAfter(lost));
    }

    private List<String> assetsLimitedSince(final RecordedChange lift) {
        return ofSameKey(lift).stream()
                .filter(other -> other.isAfter(lift))
                .map(other -> other.text("asset"))
                .toList();
    }

    private List<RecordedChange> ofSameKey(final RecordedChange lost) {
        return changes.stream()
                .filter(other -> other.is(lost.event()) && other.number("apiKeyId") == lost.number("apiKeyId"))
                .toList();
    }

    private Map<String, SpendingLimit> restoredLimits(final RecordedChange lost) throws SQLException {
        final Map<String, SpendingLimit> limits = new TreeMap<>();
        for (final RecordedChange change : history(lost)) {
            if (change.flag("lifted")) {
                limits.clear();
            } else {
                limits.put(change.text("asset"), limit(change));
            }
        }
        return limits;
    }

    private List<RecordedChange> history(final RecordedChange lost) throws SQLException {
        return Sql.list(ledger.connection(), HISTORY, RecordedChange::read, lost.account(), lost.text("apiKeyId"));
    }

    private static SpendingLimit limit(final RecordedChange change) {
        return new SpendingLimit(
                change.text("asset"), change.number("amount"), SpendingPeriod.valueOf(change.text("period")));
    }

    private static SpendingLimit stricter(final SpendingLimit one, final SpendingLimit other) {
        return new SpendingLimit(
                one.asset(), Math.min(one.amount(), other.amount()), LONGER.apply(one.period(), other.period()));
    }
}
