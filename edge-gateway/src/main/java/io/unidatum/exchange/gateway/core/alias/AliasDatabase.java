package io.unidatum.exchange.gateway.core.alias;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** The table of aliases, which all gateways share. Methods block. Thread safe. */
final class AliasDatabase implements AutoCloseable {
    /** A gateway's role may own no other schema than those of FIX and webhooks. */
    private static final String SCHEMA = "fix";

    private static final String UNDEFINED_TABLE = "42P01";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final int ROWS_PER_DELETE = 10_000;
    private static final int MAX_DELETES = 1_000;

    private static final String ROWS = """
            unnest(?::bigint[], ?::text[], ?::text[], ?::bigint[], ?::bigint[], ?::text[])
              AS n (account_id, kind, name, given_ns, order_id, client_order_id)""";
    private static final String ASSIGN = """
            INSERT INTO fix.alias (account_id, kind, name, given_ns, order_id, client_order_id) SELECT * FROM %s
            ON CONFLICT (account_id, kind, name, given_ns)
            DO UPDATE SET order_id = excluded.order_id, client_order_id = excluded.client_order_id""".formatted(ROWS);
    private static final String WITHDRAW = """
            DELETE FROM fix.alias a USING %s
            WHERE (a.account_id, a.kind, a.name, a.given_ns) = (n.account_id, n.kind, n.name, n.given_ns)
            """.formatted(ROWS);
    private static final String FIND = """
            SELECT given_ns, order_id, client_order_id FROM fix.alias
            WHERE account_id = ? AND kind = ? AND name = ? AND (order_id <> 0 OR client_order_id <> '')
            ORDER BY given_ns DESC LIMIT ?""";

    private static final String ARCHIVED_UNTIL =
            "SELECT (extract(epoch FROM max(to_time)) * 1e9)::bigint FROM archive_periods WHERE state = 'archived'";

    private static final String DELETE_ARCHIVED = """
            DELETE FROM fix.alias WHERE ctid = ANY (ARRAY(
              SELECT ctid FROM fix.alias a
              WHERE given_ns < ? AND NOT EXISTS (SELECT FROM orders o WHERE o.order_id = a.order_id) LIMIT ?))""";

    private static final String FIRMS = """
            SELECT firm || ARRAY(SELECT account_id FROM accounts WHERE master_account = firm)
            FROM (SELECT DISTINCT coalesce(master_account, account_id) AS firm
              FROM unnest(?::bigint[]) AS a (account_id) LEFT JOIN accounts USING (account_id)) firms""";

    private static final String NEWEST_EXCESS =
            "SELECT given_ns FROM fix.alias WHERE account_id = ANY (?) ORDER BY given_ns DESC OFFSET ? LIMIT 1";

    /** The newest alias of an open order is the name under which its owner knows it. */
    private static final String IN_USE = """
            SELECT given_ns FROM (
              SELECT order_id, max(given_ns) AS given_ns FROM fix.alias
              WHERE account_id = ANY (?) AND kind <> 'CANCEL' GROUP BY order_id, kind) newest
            WHERE given_ns <= ?
              AND EXISTS (SELECT FROM orders o WHERE o.order_id = newest.order_id AND status IN (1, 2))""";

    private static final String DELETE_EXCESS = """
            DELETE FROM fix.alias WHERE ctid = ANY (ARRAY(
              SELECT ctid FROM fix.alias
              WHERE account_id = ANY (?) AND given_ns <= ? AND given_ns NOT IN (SELECT unnest(?::bigint[]))
              LIMIT ?))""";

    /** Replaces the pool's short timeout, which is meant for clients' requests. */
    private static final int CLEANING_TIMEOUT_MS = 300_000;

    private final DataSource direct;
    private final HikariDataSource pool;

    AliasDatabase(final DataSource direct, final int connections) {
        this.direct = direct;
        this.pool = new PoolBuilder("aliases", direct, connections).build();
    }

    /** Stores aliases, and deletes those that are withdrawn. Of several versions of an alias, the last one wins. */
    void write(final List<Alias> versions) throws SQLException {
        final Map<Alias, Alias> latest = new HashMap<>();
        versions.forEach(alias -> latest.put(alias.naming(Alias.NO_ORDER), alias));
        try {
            apply(latest.values());
        } catch (final SQLException ex) {
            if (!UNDEFINED_TABLE.equals(ex.getSQLState())) {
                throw ex;
            }
            // A gateway without FIX ports has not created the tables.
            Migrations.apply(direct, SCHEMA);
            apply(latest.values());
        }
    }

    /** Withdrawals are rare, so they have a statement of their own. */
    private void apply(final Collection<Alias> aliases) throws SQLException {
        final List<Alias> assigned = new ArrayList<>();
        final List<Alias> withdrawn = new ArrayList<>();
        aliases.forEach(alias -> (alias.isWithdrawn() ? withdrawn : assigned).add(alias));
        change(WITHDRAW, withdrawn);
        change(ASSIGN, assigned);
    }

    private void change(final String sql, final List<Alias> aliases) throws SQLException {
        if (aliases.isEmpty()) {
            return;
        }
        try (Connection connection = pool.getConnection()) {
            Sql.change(
                    connection,
                    sql,
                    aliases.stream().mapToLong(alias -> alias.key().account()).toArray(),
                    aliases.stream().map(alias -> alias.key().kind().name()).toArray(String[]::new),
                    aliases.stream().map(alias -> alias.key().name()).toArray(String[]::new),
                    aliases.stream().mapToLong(Alias::givenNs).toArray(),
                    aliases.stream().mapToLong(alias -> alias.order().orderId()).toArray(),
                    aliases.stream().map(alias -> alias.order().clientOrderId()).toArray(String[]::new));
        }
    }

    /** Returns the newest aliases of a name. There are none if the gateways have no table to store them in. */
    List<Alias> find(final Alias.Key key) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.list(
                    connection,
                    FIND,
                    row -> new Alias(key, row.getLong(1), new OrderRef(row.getLong(2), row.getString(3))),
                    key.account(),
                    key.kind().name(),
                    key.name(),
                    RecentAliases.MAX_PER_NAME);
        } catch (final SQLException ex) {
            if (UNDEFINED_TABLE.equals(ex.getSQLState()) || INSUFFICIENT_PRIVILEGE.equals(ex.getSQLState())) {
                return List.of();
            }
            throw ex;
        }
    }

    /** Deletes the aliases of orders that an operator has archived. */
    void deleteArchived() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            final long untilNs = Sql.number(connection, ARCHIVED_UNTIL);
            for (int i = 0; untilNs > 0 && i < MAX_DELETES; i++) {
                if (Sql.change(connection, DELETE_ARCHIVED, untilNs, ROWS_PER_DELETE) < ROWS_PER_DELETE) {
                    return;
                }
            }
        }
    }

    /** Deletes the oldest aliases of those of the accounts' firms that have too many. */
    void deleteExcess(final Collection<Long> accounts, final int maxPerFirm) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setNetworkTimeout(Runnable::run, CLEANING_TIMEOUT_MS);
            final Object ids = accounts.toArray(Long[]::new);
            for (final Object firm :
                    Sql.list(connection, FIRMS, row -> row.getArray(1).getArray(), ids)) {
                final long untilNs = Sql.number(connection, NEWEST_EXCESS, firm, maxPerFirm);
                if (untilNs > 0) {
                    deleteUntil(connection, firm, untilNs);
                }
            }
        }
    }

    private static void deleteUntil(final Connection connection, final Object accounts, final long untilNs)
            throws SQLException {
        final Long[] kept = Sql.list(connection, IN_USE, row -> row.getLong(1), accounts, untilNs)
                .toArray(Long[]::new);
        int deleted = ROWS_PER_DELETE;
        for (int i = 0; i < MAX_DELETES && deleted == ROWS_PER_DELETE; i++) {
            deleted = Sql.change(connection, DELETE_EXCESS, accounts, untilNs, kept, ROWS_PER_DELETE);
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
