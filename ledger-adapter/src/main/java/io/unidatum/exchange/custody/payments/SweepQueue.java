package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.NetworkAsset;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Lists the deposit addresses that are worth sweeping, a page at a time. The exchange pays the fee for each sweep, so
 * small deposits are left in place until they add up or a withdrawal needs them. After an attempt that moves nothing,
 * an address is delayed, and the delay is stored. Not thread safe.
 */
final class SweepQueue {
    private static final int PAGE = 8;

    /**
     * A token's default {@code sweep_minimum}, as a multiple of its minimum deposit. It is high because a token sweep
     * takes two transactions: the gas funding and the transfer.
     */
    private static final BigDecimal TOKEN_MINIMUMS = BigDecimal.valueOf(20);

    /**
     * The delay before a sweep is retried starts at one round and doubles after each failure, at most this many times.
     * The longest delay is about five minutes.
     */
    private static final int MAX_DOUBLINGS = 5;

    /**
     * The maximum number of times that the retry delay doubles for sweeps that cost gas but moved nothing. The longest
     * delay is about a day.
     */
    private static final int MAX_COSTLY_DOUBLINGS = 13;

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
                AND t.lacking > sum(units) OVER (PARTITION BY asset ORDER BY units DESC, account_id) - units
                AS is_needed
              FROM unswept u
                JOIN unnest(?::text[], ?::numeric[], ?::numeric[]) t (asset, minimum, lacking) USING (asset))
            SELECT account_id, asset, units, is_needed, failures, sweeps, retry_at > now() AS is_delayed, blocker
            FROM ranked r LEFT JOIN network_sweep_delays USING (network, account_id, asset, units, is_needed)
            WHERE (account_id, asset) > (?, ?) AND (is_needed OR units >= minimum AND units >= minimum * (
              SELECT 2.0 ^ least(64, greatest(0, count(DISTINCT d.swept_height) - 2)) FROM network_deposits d
              WHERE d.account_id = r.account_id AND d.seen_at > now() - interval '1 day'
                AND d.network = r.network AND d.asset = r.asset))
            ORDER BY account_id, asset LIMIT\s""" + PAGE;

    private static final String DELAY = """
            INSERT INTO network_sweep_delays VALUES (?, ?, ?, ?, ?, ?, ?, now() + ? * interval '1 ms', ?)
            ON CONFLICT (network, account_id, asset, is_needed) DO UPDATE SET units = excluded.units,
              failures = excluded.failures, sweeps = excluded.sweeps, retry_at = excluded.retry_at,
              blocker = excluded.blocker""";
    private static final String END_DELAY =
            "DELETE FROM network_sweep_delays WHERE network = ? AND account_id = ? AND asset = ?";

    private static final Unswept FIRST = new Unswept(0, "", BigInteger.ZERO, false, null);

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
    record Unswept(int account, String asset, BigInteger units, boolean isNeeded, Attempts attempts) {}

    /**
     * The earlier attempts to sweep the same amount. A new deposit changes the amount, and so is not delayed.
     *
     * @param failures the attempts since the last sweep that was sent.
     * @param sweeps the sweeps that were sent.
     * @param blocker null if there is nothing to report.
     */
    record Attempts(int failures, int sweeps, boolean isDelayed, String blocker) {}

    private record Need(BigInteger units, long round) {}

    SweepQueue(final NetworkSession session) {
        this.session = session;
    }

    /** Whether addresses remain to be processed in this round. */
    boolean isUnderWay() {
        return !last.equals(FIRST);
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
                SweepQueue::read,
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

    /** Delays an address for which no sweep was sent. {@code blocker} is null if there is nothing to report. */
    void backOff(final Unswept deposits, final String blocker) throws SQLException {
        final Attempts before = deposits.attempts();
        delay(deposits, before.failures() + 1, before.sweeps(), Math.min(before.failures(), MAX_DOUBLINGS), blocker);
    }

    /** Delays the sweep after the one just sent, which is needed only if that costs gas and moves nothing. */
    void backOffInCaseItFails(final Unswept deposits) throws SQLException {
        final int sweeps = deposits.attempts().sweeps();
        final String blocker = sweeps > 0 ? "the sweep did not move it" : null;
        delay(deposits, 0, sweeps + 1, Math.min(sweeps, MAX_COSTLY_DOUBLINGS), blocker);
    }

    /** Forgets the attempts at an address that is empty. */
    void endDelay(final long account, final NetworkAsset asset) throws SQLException {
        session.change(END_DELAY, account, asset.asset());
    }

    private void delay(
            final Unswept deposits, final int failures, final int sweeps, final int doublings, final String blocker)
            throws SQLException {
        // The wait for the next round makes up the rest of the delay.
        final long skippedRounds = (1L << doublings) - 1;
        // The blocker may quote a node, and PostgreSQL rejects NUL.
        final String plain = blocker == null ? null : blocker.replaceAll("\\p{Cc}", " ");
        session.change(
                DELAY,
                (long) deposits.account(),
                deposits.asset(),
                deposits.isNeeded(),
                new BigDecimal(deposits.units()),
                failures,
                sweeps,
                skippedRounds * session.context().roundMs,
                plain);
    }

    private static Unswept read(final ResultSet row) throws SQLException {
        final Attempts attempts = new Attempts(
                row.getInt("failures"), row.getInt("sweeps"), row.getBoolean("is_delayed"), row.getString("blocker"));
        return new Unswept(
                row.getInt("account_id"),
                row.getString("asset"),
                row.getBigDecimal("units").toBigInteger(),
                row.getBoolean("is_needed"),
                attempts);
    }

    private String[] byAsset(final Function<NetworkAsset, Object> column) {
        return session.usableAssets().stream().map(column).map(Object::toString).toArray(String[]::new);
    }

    private static BigInteger minimum(final NetworkAsset asset) {
        if (asset.sweepMinimum() != null) {
            return asset.units(asset.sweepMinimum());
        }
        return asset.units(
                asset.contract() == null ? asset.minimum() : asset.minimum().multiply(TOKEN_MINIMUMS));
    }
}
