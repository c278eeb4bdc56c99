package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Emulates the pre-restore database that an operator keeps under another name. The drill restores the whole server, so
 * this class carries over the data that recovery reads. Not thread safe.
 */
public final class PreviousLedger {
    private static final String NAME = "exchange_before_restore";
    private static final String TABLES = """
            CREATE TABLE orders (order_id bigint); CREATE TABLE trades (trade_id bigint);
            CREATE TABLE withdrawals (withdrawal_id bigint, account_id bigint, address text, amount bigint)""";

    private final long lastOrder;
    private final long lastTrade;
    private final List<Object[]> withdrawals;

    public PreviousLedger(final RunningExchange exchange) throws SQLException {
        final Database database = new Database(exchange);
        lastOrder = database.number("SELECT coalesce(max(order_id), 0) FROM orders");
        lastTrade = database.number("SELECT coalesce(max(trade_id), 0) FROM trades");
        try (Connection connection = exchange.database()) {
            withdrawals =
                    Sql.list(connection, "SELECT withdrawal_id, account_id, address, amount FROM withdrawals", row ->
                            new Object[] {row.getLong(1), row.getLong(2), row.getString(3), row.getLong(4)});
        }
    }

    /** Writes the saved data to a second database on the restored server. */
    public void keep(final RunningExchange exchange) throws SQLException {
        new Database(exchange).execute("CREATE DATABASE " + NAME);
        try (Connection connection = exchange.database(NAME)) {
            Sql.execute(connection, TABLES);
            Sql.execute(connection, "INSERT INTO orders VALUES (?)", lastOrder);
            Sql.execute(connection, "INSERT INTO trades VALUES (?)", lastTrade);
            Sql.batch(connection, "INSERT INTO withdrawals VALUES (?, ?, ?, ?)", withdrawals, row -> row);
        }
    }
}
