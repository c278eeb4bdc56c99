package io.unidatum.exchange.cli.demo;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Properties;

/** Read-only access to the ledger database. Not thread safe. */
final class LedgerDatabase implements AutoCloseable {
    private static final String ORDERS = """
            SELECT order_id, account_id, client_order_id, order_status_name(status) AS status, filled_quantity
            FROM orders WHERE order_id = ANY (?) OR client_order_id = ANY (?)""";
    private static final String TRADES = """
            SELECT count(*) FROM trades WHERE maker_order_id = ANY (?) OR taker_order_id = ANY (?)""";
    /**
     * Computes the expected wallet balances. It subtracts deposits that are credited but not yet swept, and payouts
     * that are confirmed but not yet booked.
     */
    private static final String WALLETS = """
            WITH dec AS (
              SELECT available::numeric + held AS amount,
                CASE custody_mode WHEN 'pooled' THEN mod(account_id, custody_wallets) ELSE account_id END AS wallet
              FROM balances JOIN assets USING (asset_id) CROSS JOIN settlement_control
              WHERE name = 'DEC' AND account_id <> 3
              UNION ALL SELECT -confirmed,
                CASE custody_mode WHEN 'pooled' THEN mod(kind_index, custody_wallets) ELSE kind_index END
              FROM settlement_wallets CROSS JOIN settlement_control WHERE kind = 'deposit'
              UNION ALL SELECT -t.amount - t.network_fee, p.kind_index
              FROM settlement_transfers t JOIN withdrawals USING (withdrawal_id)
                JOIN settlement_control c ON c.chain = t.chain
                JOIN settlement_wallets p ON p.wallet_id = t.sender_wallet AND p.kind = 'custody'
              WHERE t.kind = 'payout' AND t.state = 'confirmed' AND withdrawals.state = 1)
            SELECT w.kind_index, w.address, coalesce(d.amount, 0)::bigint AS ledger
            FROM settlement_wallets w LEFT JOIN (SELECT wallet, sum(amount) AS amount FROM dec GROUP BY wallet) d
              ON d.wallet = w.kind_index
            WHERE w.kind = 'custody' ORDER BY w.kind_index""";

    private static final String OPEN_TRANSFERS =
            "SELECT count(*) FROM settlement_transfers WHERE state IN ('prepared', 'pending', 'stuck')";
    private static final String SEQUENCE = "SELECT sequence FROM journal_position WHERE consumer = 'ledger'";

    private final Connection connection;

    /** A row of the orders table. The filled quantity has 8 decimals. */
    record OrderRow(String orderId, long account, String clientOrderId, String status, long filledQuantity) {}

    /**
     * A custody wallet.
     *
     * @param index the zero-based wallet index.
     * @param ledger the ledger's DEC balance of its accounts, excluding unswept deposits, in base units.
     */
    record WalletRow(int index, String address, long ledger) {}

    private LedgerDatabase(final Connection connection) {
        this.connection = connection;
    }

    /** Connects to the database, or throws a {@link UserError}. */
    static LedgerDatabase connect(final PostgresSettings settings, final DataSettings data) {
        final Properties properties = new Properties();
        properties.setProperty("user", settings.server.user);
        properties.setProperty("password", settings.password(data));
        properties.setProperty("connectTimeout", "10");
        properties.setProperty("socketTimeout", "60");
        final String host = BindSettings.connectHost(settings.server.host);
        final String url = "jdbc:postgresql://" + host + ":" + settings.server.port + "/" + settings.server.database;
        try {
            final Connection connection = DriverManager.getConnection(url, properties);
            connection.setReadOnly(true);
            return new LedgerDatabase(connection);
        } catch (final SQLException ex) {
            throw new UserError("PostgreSQL cannot be reached at " + url + " as " + settings.server.user + " ("
                    + ex.getMessage() + "): set POSTGRES_HOST, POSTGRES_PORT and POSTGRES_PASSWORD");
        }
    }

    /** Journal sequence that the rows reflect. */
    long sequence() throws SQLException {
        return Sql.number(connection, SEQUENCE);
    }

    /** Returns the number of unconfirmed transfers. */
    long openTransfers() throws SQLException {
        return Sql.number(connection, OPEN_TRANSFERS);
    }

    /** Returns the orders that match any of the order ids or client order ids. */
    List<OrderRow> orders(final Collection<String> orderIds, final Collection<String> clientOrderIds)
            throws SQLException {
        return Sql.list(
                connection,
                ORDERS,
                row -> new OrderRow(
                        Long.toUnsignedString(row.getLong("order_id")),
                        row.getLong("account_id"),
                        row.getString("client_order_id"),
                        row.getString("status"),
                        row.getLong("filled_quantity")),
                ids(orderIds),
                clientOrderIds.toArray(String[]::new));
    }

    long trades(final Collection<String> orderIds) throws SQLException {
        return Sql.number(connection, TRADES, ids(orderIds), ids(orderIds));
    }

    /** Returns the custody wallets with their expected balances. */
    List<WalletRow> wallets() throws SQLException {
        return Sql.list(connection, WALLETS, row -> new WalletRow(row.getInt(1), row.getString(2), row.getLong(3)));
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    private static Long[] ids(final Collection<String> orderIds) {
        return orderIds.stream().map(Long::parseUnsignedLong).toArray(Long[]::new);
    }
}
