package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Inserts synthetic trades and candles into the ledger of a running exchange. The trades cover the last 100 days; 1 %
 * are in BTC/USD and the rest in DEC/USD.
 */
final class StoredHistory {
    /** Indexes that are dropped because market queries do not use them and they slow down the load. */
    private static final String OTHER_INDEXES =
            "trades_maker_order, trades_taker_order, trades_maker_market, trades_taker_market";

    private static final String MARKET = "CREATE INDEX trades_instrument ON trades (instrument_id, trade_id)";

    /** Inserts directly into one partition, so that only that partition's index is in use at a time. */
    private static final String TRADES = """
            INSERT INTO %1$s SELECT i, i, CASE i %% 100 WHEN 0 THEN btc.instrument_id ELSE dec.instrument_id END, i,
              10000000000 + i %% 1000 * 1000000, 100000000, 10000000000 + i %% 1000 * 1000000, 2 * i, 2 * i - 1,
              1001, 1002, 0, 0, t.first + i * t.step, 1 + i %% 2
            FROM (SELECT now() - interval '100 days' AS first, interval '100 days' / %2$d AS step) t,
              (SELECT instrument_id FROM instruments WHERE symbol = 'DEC/USD') dec,
              (SELECT instrument_id FROM instruments WHERE symbol = 'BTC/USD') btc,
              generate_series(
                greatest(1, ceil(extract(epoch FROM '%3$s' - t.first) / extract(epoch FROM t.step)))::bigint,
                least(%2$d, ceil(extract(epoch FROM '%4$s' - t.first) / extract(epoch FROM t.step)) - 1)::bigint) i
            """;

    private static final String CANDLES = """
            INSERT INTO candles SELECT instrument_id, date_trunc('minute', now()) - n * interval '1 minute',
              10000000000, 10100000000, 9900000000, 10050000000, 500000000000,
              50000000000000, 50, 0, 250000000000, 25000000000000
            FROM instruments, generate_series(1, %d) n WHERE symbol = 'DEC/USD'
            """;

    private StoredHistory() {}

    static void fill(final RunningExchange exchange, final long trades, final long days) throws SQLException {
        try (Connection connection = exchange.database();
                Statement statement = connection.createStatement()) {
            // Use a single transaction, so that now() is constant.
            connection.setAutoCommit(false);
            statement.execute("SET timezone = 'UTC'");
            statement.execute("DROP INDEX IF EXISTS trades_instrument, " + OTHER_INDEXES);
            statement.execute("SELECT ensure_partitions(now() - n * interval '25 days') FROM generate_series(0, 4) n");
            final List<String> inserts = new ArrayList<>();
            try (ResultSet partitions = statement.executeQuery("SELECT name, from_time, to_time FROM partitions"
                    + " WHERE table_name = 'trades' AND from_time < now() ORDER BY from_time")) {
                while (partitions.next()) {
                    inserts.add(String.format(
                            TRADES, partitions.getString(1), trades, partitions.getString(2), partitions.getString(3)));
                }
            }
            for (final String insert : inserts) {
                statement.execute(insert);
            }
            statement.execute(MARKET);
            // These trades have moved no money, so the ledger must derive no entries from them.
            statement.execute("UPDATE ledger_layout SET first_trade_id = first_trade_id + " + trades);
            statement.execute(String.format(CANDLES, days * 24 * 60));
            statement.execute("TRUNCATE long_candles; UPDATE candle_periods SET summed_until = '-infinity';"
                    + "SELECT sum_up_candles(now())");
            connection.commit();
            connection.setAutoCommit(true);
            statement.execute("VACUUM ANALYZE trades, candles, long_candles");
        }
    }
}
