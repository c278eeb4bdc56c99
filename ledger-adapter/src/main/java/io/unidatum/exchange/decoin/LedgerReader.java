package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.HashMap;
import java.util.Map;

/** Settlement's queries on the ledger's tables. All reads for one window share a database snapshot. */
final class LedgerReader {
    private static final String SEQUENCE = "SELECT sequence FROM journal_position WHERE consumer = 'ledger'";
    private static final String EXTENT = "SELECT (" + SEQUENCE + "), (SELECT sequence FROM opening_position),"
            + " (SELECT max(trade_id) FROM trades)";
    private static final String DEC = "(SELECT asset_id FROM assets WHERE name = 'DEC')";
    private static final String TOTALS =
            "SELECT account_id, available::numeric + held FROM balances WHERE asset_id = " + DEC;
    private static final String DELTAS = "SELECT account_id, sum(amount) FROM ledger_entries"
            + " WHERE sequence > ? AND sequence <= ? AND account_id > 0 AND asset_id = " + DEC
            + " GROUP BY account_id";
    private static final String TRADES = """
            SELECT trade_id, t.instrument_id, price, quantity, taker_side, maker_account, taker_account, t.sequence,
              traded_at
            FROM trades t JOIN instruments i ON i.instrument_id = t.instrument_id
            WHERE trade_id > ? AND trade_id <= ?
              AND (SELECT asset_id FROM assets WHERE name = 'DEC') IN (base_asset, quote_asset)
            ORDER BY trade_id""";
    private static final int TRADE_COLUMNS = 8;
    private static final int TIME_COLUMN = 9;
    private static final int FETCH_SIZE = 10_000;

    private LedgerReader() {}

    /** Returns the ledger's last committed sequence; 0 before the first event. */
    static long sequence(final Connection connection) throws SQLException {
        return Sql.number(connection, SEQUENCE);
    }

    static Extent extent(final Connection connection) throws SQLException {
        return Sql.find(connection, EXTENT, row -> new Extent(row.getLong(1), row.getLong(2), row.getLong(3)));
    }

    /** Sums all DEC balances by wallet. This reads every account's balance. */
    static Amounts totals(final Connection connection, final WalletLayout layout) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(TOTALS)) {
            statement.setFetchSize(FETCH_SIZE);
            return amounts(statement, layout);
        }
    }

    /** Sums the DEC balance changes by wallet, for sequences above {@code after} and up to {@code upTo} inclusive. */
    static Amounts deltas(final Connection connection, final WalletLayout layout, final long after, final long upTo)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(DELTAS)) {
            statement.setLong(1, after);
            statement.setLong(2, upTo);
            return amounts(statement, layout);
        }
    }

    private static Amounts amounts(final PreparedStatement statement, final WalletLayout layout) throws SQLException {
        final Map<Integer, Long> byWallet = new HashMap<>();
        try (ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                byWallet.merge(
                        layout.walletOf(rows.getLong(1)), rows.getBigDecimal(2).longValueExact(), Math::addExact);
            }
        }
        final Long clearing = byWallet.remove(WalletLayout.CLEARING);
        return new Amounts(byWallet, clearing == null ? 0 : clearing);
    }

    /**
     * Passes DEC trades to the listener in id order. A trade's text is its id, instrument, price, quantity, taker's
     * side, maker's and taker's account and journal sequence, as decimal numbers separated by {@code |}.
     *
     * @return the id of the last trade, or {@code afterTradeId} if there were no trades.
     */
    static long trades(
            final Connection connection, final long afterTradeId, final long upToTradeId, final TradeListener listener)
            throws SQLException {
        long last = afterTradeId;
        try (PreparedStatement statement = connection.prepareStatement(TRADES)) {
            statement.setFetchSize(FETCH_SIZE);
            statement.setLong(1, afterTradeId);
            statement.setLong(2, upToTradeId);
            try (ResultSet rows = statement.executeQuery()) {
                final StringBuilder text = new StringBuilder();
                while (rows.next()) {
                    last = rows.getLong(1);
                    text.setLength(0);
                    for (int column = 1; column <= TRADE_COLUMNS; column++) {
                        text.append(column == 1 ? "" : "|").append(rows.getLong(column));
                    }
                    final Timestamp time = rows.getTimestamp(TIME_COLUMN);
                    listener.onTrade(last, text.toString(), time.getTime());
                }
            }
        }
        return last;
    }

    interface TradeListener {
        /** Receives a trade's Merkle leaf text and its time in epoch ms. */
        void onTrade(long tradeId, String text, long timeMs);
    }

    /**
     * How far the ledger's tables reach.
     *
     * @param archivedSequence entries up to here may have been archived, so that {@link #deltas} would miss them.
     * @param tradeId the newest trade in any market; 0 if there is none.
     */
    record Extent(long sequence, long archivedSequence, long tradeId) {
        static final Extent UNREAD = new Extent(-1, 0, 0);
    }

    /** DEC totals or deltas from the ledger, in base units. */
    record Amounts(Map<Integer, Long> custody, long clearing) {}
}
