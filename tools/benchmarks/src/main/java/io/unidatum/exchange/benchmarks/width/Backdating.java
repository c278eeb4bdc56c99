package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/** Spreads the history of a running exchange over the past, so that it has that period's partitions and candles. */
final class Backdating {
    /** The rows have left the present partitions, which must not keep their space. */
    private static final String VACUUMS = """
            SELECT format('VACUUM (ANALYZE, FULL %s) %I', (to_time > now())::text, name) FROM partitions
            WHERE pg_relation_size(quote_ident(name)) > 0
            UNION ALL VALUES ('VACUUM ANALYZE candles, long_candles'), ('CHECKPOINT')""";

    private static final String MIDDLE = """
            SELECT floor(1000 * extract(epoch FROM traded_at))::bigint FROM trades
            WHERE trade_id = (SELECT max(trade_id) / 2 FROM trades)""";

    private Backdating() {}

    /** Returns the time of the middle trade. The ledger must have caught up, and no order may be open. */
    static Instant spread(final RunningExchange exchange, final int days) throws IOException, SQLException {
        try (Connection connection = exchange.database();
                InputStream script = Backdating.class.getResourceAsStream("backdate.sql")) {
            if (days > 0) {
                final String sql = new String(script.readAllBytes(), StandardCharsets.UTF_8);
                connection.setAutoCommit(false);
                Sql.execute(connection, sql.replace("$days", Integer.toString(days)));
                connection.commit();
                connection.setAutoCommit(true);
            }
            for (final String vacuum : Sql.list(connection, VACUUMS, row -> row.getString(1))) {
                Sql.execute(connection, vacuum);
            }

            return Instant.ofEpochMilli(Sql.number(connection, MIDDLE));
        }
    }
}
