package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.NetworkAsset;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Lists the deposit addresses that are worth sweeping, a page at a time. The exchange pays the fee for each sweep, so
 * small deposits are left in place until they add up or a withdrawal needs them. Not thread safe.
 */
final class SweepQueue {
    private static final int PAGE = 8;

    /**
     * A token's default {@code sweep_minimum}, as a multiple of its minimum deposit. It is high because a token sweep
     * takes two transactions: the gas funding and the transfer.
     */
    private static final BigDecimal TOKEN_MINIMUMS = BigDecimal.valueOf(20);

    /**
     * Starting with an address's third sweep in a day, each sweep doubles its threshold. A withdrawal's shortfall is
     * taken from the largest balances, but only if all balances together would cover it.
     */
    private static final String DUE = """
            WITH unswept AS (
              SELECT network, account_id, asset, sum(units - missing_units) AS units FROM network_deposits
              WHERE network = ? AND state = 'credited' AND swept_height IS NULL GROUP BY network, account_id, asset),
            ranked AS (
              SELECT u.*, t.minimum, t.lacking <= sum(units) OVER (PARTITION BY asset)
                AND t.lacking > sum(units) OVER (PARTITION BY asset ORDER BY units DESC, account_id) - units AS needed
              FROM unswept u
                JOIN unnest(?::text[], ?::numeric[], ?::numeric[]) t (asset, minimum, lacking) USING (asset))
            SELECT account_id, asset, units, needed FROM ranked r
            WHERE (account_id, asset) > (?, ?) AND (needed OR units >= minimum AND units >= minimum * (
              SELECT 2.0 ^ least(64, greatest(0, count(DISTINCT d.swept_height) - 2)) FROM network_deposits d
              WHERE d.account_id = r.account_id AND d.seen_at > now() - interval '1 day'
                AND d.network = r.network AND d.asset = r.asset))
            ORDER BY account_id, asset LIMIT\s""" + PAGE;

    private static final Unswept FIRST = new Unswept(0, "", BigInteger.ZERO, false);

    /**
     * The number of rounds after which a recorded shortfall expires. A waiting withdrawal renews it once per round, but
     * not in step with this queue.
     */
    private static final int NEED_ROUNDS = 3;

    private final NetworkSession session;
    private final Map<String, Need> needs = new HashMap<>();
    private Unswept last = FIRST;
    private long round;

    /** The credited deposits of an asset that are still at an account's address. */
    record Unswept(int account, String asset, BigInteger units, boolean isNeeded) {}

    private record Need(BigInteger units, long round) {}

    SweepQueue(final NetworkSession session) {
        this.session = session;
    }

    /** Whether addresses remain to be processed in this round. */
    boolean isUnderWay() {
        return !last.equals(FIRST);
    }

    long round() {
        return round;
    }

    /** Records the hot wallets' shortfall for a withdrawal. The smallest shortfall is served first. */
    void need(final NetworkAsset asset, final BigInteger units) {
        needs.merge(
                asset.asset(),
                new Need(units, round),
                (old, next) -> old.units().compareTo(units) < 0 ? old : next);
    }

    /** Clears the shortfall after a sweep is mined. A withdrawal that still lacks funds records it again. */
    void onSwept(final NetworkAsset asset) {
        needs.remove(asset.asset());
    }

    /** Continues after the previous page, so that a frozen address does not block the others. */
    List<Unswept> nextPage() throws SQLException {
        if (!isUnderWay()) {
            round++;
            needs.values().removeIf(need -> round - need.round() > NEED_ROUNDS);
        }
        final List<Unswept> page = session.list(
                DUE,
                row -> new Unswept(
                        row.getInt(1), row.getString(2), row.getBigDecimal(3).toBigInteger(), row.getBoolean(4)),
                byAsset(NetworkAsset::asset),
                byAsset(SweepQueue::minimum),
                byAsset(asset -> needs.containsKey(asset.asset())
                        ? needs.get(asset.asset()).units()
                        : BigInteger.ZERO),
                (long) last.account(),
                last.asset());
        last = page.size() < PAGE ? FIRST : page.get(PAGE - 1);
        return page;
    }

    private String[] byAsset(final Function<NetworkAsset, Object> column) {
        return session.settings().assets().stream()
                .map(column)
                .map(Object::toString)
                .toArray(String[]::new);
    }

    private static BigInteger minimum(final NetworkAsset asset) {
        if (asset.sweepMinimum() != null) {
            return asset.units(asset.sweepMinimum());
        }
        return asset.units(
                asset.contract() == null ? asset.minimum() : asset.minimum().multiply(TOKEN_MINIMUMS));
    }
}
