package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Whose an address is. The table {@code network_addresses} is only an index: before an address is shown or credited, it
 * is derived anew, so that nobody who can write to PostgreSQL redirects a deposit. Thread safe.
 */
final class NetworkAddresses {
    /** Long enough for an alert: the row itself is corrected at once. */
    private static final long ALARM_MS = TimeUnit.MINUTES.toMillis(15);

    private static final String RECORD = """
            INSERT INTO network_addresses (network, address, account_id) VALUES (?, ?, ?) ON CONFLICT DO NOTHING""";
    private static final String MISSING = """
            SELECT account_id FROM accounts a WHERE account_id BETWEEN ? AND ?
              AND NOT EXISTS (SELECT FROM network_addresses n WHERE n.network = ? AND n.account_id = a.account_id)
            ORDER BY account_id LIMIT 1000""";

    private static final String NEXT =
            "SELECT account_id FROM accounts WHERE account_id BETWEEN ? AND 2147483647 ORDER BY 1 LIMIT 50";

    private final String name;
    private final Addresses own;
    private final Troubles troubles;

    NetworkAddresses(final NetworkSettings settings, final Troubles troubles) {
        name = settings.name();
        own = new Addresses(settings);
        this.troubles = troubles;
    }

    Addresses own() {
        return own;
    }

    /** The address of an account that exists, recorded so that its deposits are found. */
    String handOut(final Connection connection, final int account) throws SQLException {
        final String address = own.deposit(account);
        if (Sql.change(connection, RECORD, name, address, (long) account) == 0) {
            repair(connection, address, account);
        }
        return address;
    }

    /** Records some of the accounts' addresses that are not there, and returns how many. */
    int complete(final Connection connection) throws SQLException {
        final List<Long> accounts = Sql.list(
                connection,
                MISSING,
                row -> row.getLong(1),
                ReservedAccounts.FIRST_CUSTOMER,
                (long) Integer.MAX_VALUE,
                name);
        for (final long account : accounts) {
            handOut(connection, Math.toIntExact(account));
        }
        return accounts.size();
    }

    /**
     * Derives the addresses of some accounts anew: a row with another address would match no deposit.
     *
     * @return the account to go on behind next time.
     */
    long audit(final Connection connection, final long after) throws SQLException {
        final List<Long> accounts =
                Sql.list(connection, NEXT, row -> row.getLong(1), Math.max(after + 1, ReservedAccounts.FIRST_CUSTOMER));
        for (final long account : accounts) {
            handOut(connection, Math.toIntExact(account));
        }
        return accounts.isEmpty() ? 0 : accounts.get(accounts.size() - 1);
    }

    /** Accounts by deposit address, for those of the addresses that are some. */
    Map<String, Long> accounts(final Connection connection, final List<String> addresses) throws SQLException {
        final Map<String, Long> accounts = recorded(connection, addresses);
        if (accounts.entrySet().stream().allMatch(entry -> belongs(entry.getKey(), entry.getValue()))) {
            return accounts;
        }
        for (final Map.Entry<String, Long> entry : accounts.entrySet()) {
            if (!belongs(entry.getKey(), entry.getValue())) {
                alarm(entry.getValue());
                Sql.change(
                        connection,
                        "DELETE FROM network_addresses WHERE network = ? AND address = ?",
                        name,
                        entry.getKey());
            }
        }
        while (complete(connection) > 0) {
            // The owners of the wrong rows are among those that have none now.
        }
        return recorded(connection, addresses);
    }

    private Map<String, Long> recorded(final Connection connection, final List<String> addresses) throws SQLException {
        final Map<String, Long> accounts = new HashMap<>();
        if (!addresses.isEmpty()) {
            Sql.each(
                    connection,
                    "SELECT address, account_id FROM network_addresses WHERE network = ? AND address = ANY (?)",
                    row -> accounts.put(row.getString(1), row.getLong(2)),
                    name,
                    addresses.toArray(String[]::new));
        }
        return accounts;
    }

    /** Whether an address really is an account's. */
    boolean belongs(final String address, final long account) {
        return account == (int) account
                && account > 0
                && own.deposit((int) account).equals(address);
    }

    /** The row that was in the way: the account's own, or one that somebody has changed. */
    private void repair(final Connection connection, final String address, final int account) throws SQLException {
        final int wrong = Sql.change(
                connection,
                "DELETE FROM network_addresses WHERE network = ? AND"
                        + " (address = ? AND account_id <> ? OR account_id = ? AND address <> ?)",
                name,
                address,
                (long) account,
                (long) account,
                address);
        if (wrong > 0) {
            alarm(account);
            Sql.change(connection, RECORD, name, address, (long) account);
        }
    }

    private void alarm(final long account) {
        troubles.alarm(
                "address",
                "PostgreSQL had a wrong deposit address for account " + account + ", which is corrected: find out who"
                        + " wrote it, or whether deposit_key was changed",
                ALARM_MS);
    }
}
