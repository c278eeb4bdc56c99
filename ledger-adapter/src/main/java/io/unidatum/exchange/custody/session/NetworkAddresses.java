package io.unidatum.exchange.custody.session;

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
 * Maps deposit addresses to accounts. The table {@code network_addresses} is only an index: an address is derived again
 * before it is shown or credited, so write access to PostgreSQL cannot redirect a deposit. Thread safe.
 */
public final class NetworkAddresses {
    /**
     * How long the alarm about a wrong row stays active. The row is corrected immediately, so the alarm must outlast it
     * for monitoring to notice.
     */
    private static final long ALARM_MS = TimeUnit.MINUTES.toMillis(15);

    /** The number of accounts that one call of {@link #complete} looks at. */
    private static final int WINDOW = 10_000;

    /** The maximum number of addresses that one call of {@code complete} derives. */
    private static final int MAX_DERIVED = 500;

    private static final String RECORD = """
            INSERT INTO network_addresses (network, address, account_id, is_issued) VALUES (?, ?, ?, ?)
            ON CONFLICT DO NOTHING""";
    private static final String MARK_ISSUED =
            "UPDATE network_addresses SET is_issued = true WHERE network = ? AND account_id = ? AND NOT is_issued";
    private static final String WINDOW_END = """
            SELECT least(2147483647,
              (SELECT account_id FROM accounts WHERE account_id >= ? ORDER BY account_id OFFSET ? LIMIT 1))""";
    private static final String MISSING = """
            SELECT account_id FROM accounts WHERE account_id BETWEEN ? AND ?
            EXCEPT SELECT account_id FROM network_addresses WHERE network = ? AND account_id BETWEEN ? AND ?
            ORDER BY account_id LIMIT ?""";
    private static final String NEXT =
            "SELECT account_id FROM accounts WHERE account_id BETWEEN ? AND 2147483647 ORDER BY 1 LIMIT 50";

    private final String name;
    private final Addresses own;
    private final NetworkAlerts alerts;

    public NetworkAddresses(final NetworkSettings settings, final NetworkAlerts alerts) {
        name = settings.name();
        own = new Addresses(settings);
        this.alerts = alerts;
    }

    public Addresses own() {
        return own;
    }

    /** Returns an existing account's deposit address, after recording it so that the scanner finds its deposits. */
    public String issueAddress(final Connection connection, final int account) throws SQLException {
        final String address = record(connection, account, true);
        Sql.change(connection, MARK_ISSUED, name, (long) account);
        return address;
    }

    /**
     * Records the missing addresses of the next accounts. Every account needs one, since a restored database does not
     * know which addresses were issued after its backup.
     *
     * @return the value of {@code after} for the next call; 0 after the last account.
     */
    public long complete(final Connection connection, final long after) throws SQLException {
        final long first = Math.max(after + 1, ReservedAccounts.FIRST_CUSTOMER);
        final long last = Sql.number(connection, WINDOW_END, first, WINDOW);
        final List<Integer> accounts =
                Sql.list(connection, MISSING, row -> row.getInt(1), first, last, name, first, last, MAX_DERIVED);
        for (final int account : accounts) {
            record(connection, account, false);
        }
        if (accounts.size() == MAX_DERIVED) {
            return accounts.get(MAX_DERIVED - 1);
        }
        return last == Integer.MAX_VALUE ? 0 : last;
    }

    /**
     * Derives a batch of addresses again and repairs their rows, since a wrong row would cause missed deposits.
     *
     * @return the value of {@code after} for the next call.
     */
    public long audit(final Connection connection, final long after) throws SQLException {
        final List<Long> accounts =
                Sql.list(connection, NEXT, row -> row.getLong(1), Math.max(after + 1, ReservedAccounts.FIRST_CUSTOMER));
        for (final long account : accounts) {
            record(connection, Math.toIntExact(account), false);
        }
        return accounts.isEmpty() ? 0 : accounts.get(accounts.size() - 1);
    }

    /** Maps the deposit addresses among the given addresses to their accounts. */
    public Map<String, Long> accounts(final Connection connection, final List<String> addresses) throws SQLException {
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
        // Recreates the deleted rows with the correct accounts.
        long after = 0;
        do {
            after = complete(connection, after);
        } while (after != 0);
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

    /** Checks by derivation that an address belongs to an account. */
    public boolean belongs(final String address, final long account) {
        return account == (int) account
                && account > 0
                && own.deposit((int) account).equals(address);
    }

    private String record(final Connection connection, final int account, final boolean isIssued) throws SQLException {
        final String address = own.deposit(account);
        if (Sql.change(connection, RECORD, name, address, (long) account, isIssued) == 0) {
            repair(connection, address, account);
        }
        return address;
    }

    /** Handles an insert conflict. If the existing row is wrong, replaces it and raises an alarm. */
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
            Sql.change(connection, RECORD, name, address, (long) account, true);
        }
    }

    private void alarm(final long account) {
        alerts.alarm(
                "address",
                "PostgreSQL had a wrong deposit address for account " + account + ", which is corrected: find out who"
                        + " wrote it, or whether deposit_key was changed",
                ALARM_MS);
    }
}
