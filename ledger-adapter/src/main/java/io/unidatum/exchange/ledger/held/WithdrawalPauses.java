package io.unidatum.exchange.ledger.held;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads and writes the table {@code withdrawal_pauses}. The table is checked before each batch of payouts, so a pause
 * applies to every ledger adapter.
 */
public final class WithdrawalPauses {
    /** The reason shown to customers for a paused withdrawal. */
    public static final String REASON = "withdrawals of this asset are paused";

    private static final String OPEN = "SELECT pause_id, asset, shortfall FROM withdrawal_pauses_open ORDER BY asset";
    private static final String PAUSE = """
            INSERT INTO withdrawal_pauses (asset, shortfall)
            SELECT * FROM (SELECT ?::text AS asset, ceil(?::numeric) AS shortfall) found
            WHERE NOT EXISTS (SELECT FROM withdrawal_pauses p WHERE p.asset = found.asset
              AND p.covered_at IS NULL AND p.shortfall >= found.shortfall)
              AND asset NOT IN (SELECT asset FROM withdrawal_pauses_open)
            RETURNING pause_id, asset, shortfall""";
    private static final String COVERED =
            "UPDATE withdrawal_pauses SET covered_at = clock_timestamp() WHERE asset = ? AND covered_at IS NULL";

    private WithdrawalPauses() {}

    /** A pause that is in force, with the shortfall that caused it in units of 10<sup>-8</sup>. */
    public record Pause(long id, String asset, BigDecimal shortfall) {
        /** Returns a description for operators. */
        public String text() {
            return "withdrawals of " + asset + " are paused: reconciliation found a shortfall of "
                    + shortfall
                            .movePointLeft(Decimal8.DECIMALS)
                            .stripTrailingZeros()
                            .toPlainString() + " " + asset;
        }
    }

    public static List<Pause> open(final Connection connection) throws SQLException {
        return Sql.list(connection, OPEN, WithdrawalPauses::read);
    }

    /** Returns the names of the paused assets. */
    public static Set<String> assets(final Connection connection) throws SQLException {
        return open(connection).stream().map(Pause::asset).collect(Collectors.toSet());
    }

    /**
     * Pauses withdrawals of an asset. Does nothing if they are already paused, or if operators have resumed them
     * despite an uncovered shortfall of at least this size.
     *
     * @return whether a new pause has begun.
     */
    public static boolean pause(final Connection connection, final String asset, final BigDecimal shortfall)
            throws SQLException {
        final Pause pause = Sql.find(connection, PAUSE, WithdrawalPauses::read, asset, shortfall);
        if (pause != null) {
            HeldItems.hold(connection, HeldItem.pause(pause.id(), asset), REASON, pause.text());
        }
        return pause != null;
    }

    /** Marks earlier shortfalls as covered, so that a new one pauses the asset again. Does not lift an active pause. */
    public static void markCovered(final Connection connection, final String asset) throws SQLException {
        Sql.change(connection, COVERED, asset);
    }

    private static Pause read(final ResultSet row) throws SQLException {
        return new Pause(row.getLong(1), row.getString(2), row.getBigDecimal(3));
    }
}
