package io.unidatum.exchange.ledger.held;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the table {@code withdrawal_pauses}. The table is checked before each batch of payouts, so a pause
 * applies to every ledger adapter.
 */
public final class WithdrawalPauses {
    /** The reason shown to customers for a paused withdrawal. */
    public static final String REASON = "withdrawals of this asset are paused";

    private static final Logger LOGGER = LoggerFactory.getLogger(WithdrawalPauses.class);
    private static final String REASONS =
            "SELECT detail FROM held_items_open WHERE kind = 'pause' ORDER BY asset NULLS FIRST, held_id";
    private static final String PAUSE = """
            INSERT INTO withdrawal_pauses (asset, shortfall, account_id)
            SELECT * FROM (SELECT ?::text AS asset, ceil(?::numeric) AS shortfall, ?::bigint AS account_id) found
            WHERE NOT EXISTS (SELECT FROM withdrawal_pauses p WHERE p.asset = found.asset
              AND p.account_id IS NOT DISTINCT FROM found.account_id
              AND p.covered_at IS NULL AND p.shortfall >= found.shortfall)
              AND asset NOT IN (SELECT asset FROM withdrawal_pauses_open)
            RETURNING pause_id, asset, shortfall, account_id""";
    private static final String COVERED =
            "UPDATE withdrawal_pauses SET covered_at = clock_timestamp() WHERE covered_at IS NULL AND ";

    private WithdrawalPauses() {}

    /**
     * A pause that is in force.
     *
     * @param shortfall the missing amount, in units of 10<sup>-8</sup>.
     * @param account the account whose balance is negative; null if the chains lack the amount.
     */
    private record Pause(long id, String asset, BigDecimal shortfall, Long account) {
        /** Returns a description for operators. */
        String text() {
            return "withdrawals of " + asset + " are paused: "
                    + (account == null
                            ? "reconciliation found a shortfall of "
                            : "account " + account + " has a negative balance of -")
                    + shortfall
                            .movePointLeft(Decimal8.DECIMALS)
                            .stripTrailingZeros()
                            .toPlainString() + " " + asset;
        }
    }

    /** Describes each pause that is in force, for operators. */
    public static List<String> reasons(final Connection connection) throws SQLException {
        return Sql.list(connection, REASONS, row -> row.getString(1));
    }

    /** Returns the names of the paused assets. During a {@link RecoveryPause}, these are all assets. */
    public static Set<String> assets(final Connection connection) throws SQLException {
        return Set.copyOf(Sql.list(connection, "SELECT asset FROM paused_assets", row -> row.getString(1)));
    }

    /**
     * Pauses withdrawals of an asset. Does nothing if they are already paused, or if operators have resumed them
     * despite an uncovered shortfall of at least this size.
     *
     * @return whether a new pause has begun.
     */
    public static boolean pause(final Connection connection, final String asset, final BigDecimal shortfall)
            throws SQLException {
        return pause(connection, asset, shortfall, null);
    }

    /**
     * Pauses an asset of which an account has less than nothing. Another account may have gained the amount, so the
     * whole asset is paused. The conditions are those of a shortfall.
     *
     * @param balance the negative amount, in units of 10<sup>-8</sup>.
     */
    public static void pauseForNegativeBalance(
            final Connection connection, final long account, final int assetId, final long balance)
            throws SQLException {
        final String asset =
                Sql.find(connection, "SELECT name FROM assets WHERE asset_id = ?", row -> row.getString(1), assetId);
        if (asset != null
                && pause(connection, asset, BigDecimal.valueOf(balance).negate(), account)) {
            LOGGER.error("event=withdrawals_paused asset={} account={} balance={}", asset, account, balance);
        }
    }

    /** Begins either kind of pause. The account is that of {@link Pause}. */
    public static boolean pause(
            final Connection connection, final String asset, final BigDecimal shortfall, final Long account)
            throws SQLException {
        final Pause pause = Sql.find(connection, PAUSE, WithdrawalPauses::read, asset, shortfall, account);
        if (pause != null) {
            HeldItems.hold(connection, HeldItem.pause(pause.id(), asset), REASON, pause.text());
        }
        return pause != null;
    }

    /** Marks earlier shortfalls as covered, so that a new one pauses the asset again. Does not lift an active pause. */
    public static void markCovered(final Connection connection, final String asset) throws SQLException {
        Sql.change(connection, COVERED + "account_id IS NULL AND asset = ?", asset);
    }

    /** Marks all negative balances as corrected, so that a new one pauses its asset again. */
    public static void markBalancesCorrected(final Connection connection) throws SQLException {
        Sql.change(connection, COVERED + "account_id IS NOT NULL");
    }

    private static Pause read(final ResultSet row) throws SQLException {
        return new Pause(row.getLong(1), row.getString(2), row.getBigDecimal(3), row.getObject(4, Long.class));
    }
}
