package io.unidatum.exchange.gateway.protocol.fix.session;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.history.ArchivedPeriods;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/**
 * Accesses the PostgreSQL schema {@code fix}, through which all gateways share sessions. Writes apply only if
 * they have the session's present term; see {@link SessionOwnership}. Methods block.
 * Thread safe.
 */
final class SessionDatabase implements AutoCloseable {
    private static final String SCHEMA = "fix";
    private static final int CONNECTIONS = 3;

    /** Replaces the pool's short timeout, which is meant for clients' requests. */
    private static final int CLEANING_TIMEOUT_MS = 300_000;

    private static final String LAST_EXPIRED = "SELECT sequence FROM fix.expiry WHERE session_id = ? AND epoch = ?";

    private static final String MESSAGES = """
            SELECT content FROM fix.message WHERE session_id = ? AND epoch = ? AND sequence BETWEEN ? AND ?
            ORDER BY sequence""";

    /** A firm that has too many bytes of messages loses its oldest ones, whichever of its sessions they belong to. */
    private static final String FORGET = """
            WITH sizes AS NOT MATERIALIZED (
              SELECT coalesce(firm_id, account_id) AS firm, sent_at, octet_length(content) AS bytes
              FROM fix.message JOIN fix.session USING (session_id)
            ), excess AS (
              SELECT session_id, until FROM fix.session JOIN (
                SELECT firm, max(sent_at) AS until FROM (
                  SELECT firm, sent_at, sum(bytes) OVER (PARTITION BY firm ORDER BY sent_at DESC) AS since FROM sizes
                  WHERE firm = ANY (ARRAY(SELECT firm FROM sizes GROUP BY firm HAVING sum(bytes) > ?))) running
                WHERE since > ? GROUP BY firm) full_firms ON firm = coalesce(firm_id, account_id)
            ), deleted AS (
              DELETE FROM fix.message m USING fix.session s LEFT JOIN excess USING (session_id)
              WHERE m.session_id = s.session_id AND (m.epoch < s.epoch OR m.sequence < s.next_out - ?
                OR m.sent_at < now() - ? * interval '1 day' OR m.sent_at <= excess.until)
              RETURNING m.session_id, m.epoch, m.sequence, m.epoch = s.epoch AS is_current
            )
            INSERT INTO fix.expiry (session_id, epoch, sequence)
            SELECT session_id, epoch, max(sequence) FROM deleted WHERE is_current GROUP BY session_id, epoch
            ON CONFLICT (session_id) DO UPDATE SET epoch = excluded.epoch, sequence = excluded.sequence
            WHERE (excluded.epoch, excluded.sequence) > (expiry.epoch, expiry.sequence)""";

    private final DataSource direct;
    private final HikariDataSource pool;

    SessionDatabase(final DataSource direct) {
        this.direct = direct;
        // The statements are key lookups, so planning each execution would cost more than running it.
        pool = new PoolBuilder("fix", direct, CONNECTIONS)
                .sessionSql("SET plan_cache_mode = force_generic_plan")
                .build();
    }

    /** Creates or migrates the tables. Fails if the database is unavailable. */
    void migrate() {
        Migrations.apply(direct, SCHEMA);
    }

    SessionOwnership ownership(final int maxSessionsPerFirm) {
        return new SessionOwnership(pool, maxSessionsPerFirm);
    }

    /** Returns the number of a session's last message that {@link #forget} has deleted, or 0. */
    int lastExpired(final long sessionId, final int epoch) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return (int) Sql.number(connection, LAST_EXPIRED, sessionId, epoch);
        }
    }

    /** Returns the event position of the end of the ledger's last archived period, or 0 if there is none. */
    long archivedPosition() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            final long sequence = ArchivedPeriods.read(connection, 0).lastSequence();
            return sequence == 0 ? 0 : AccountChange.positionAfter(sequence);
        }
    }

    /** Returns the stored application messages in a range of sequence numbers. */
    List<String> messages(final long sessionId, final int epoch, final int first, final int last) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.list(connection, MESSAGES, row -> row.getString(1), sessionId, epoch, first, last);
        }
    }

    /**
     * Stores the writes of many sessions in one statement, and marks those that succeeded. Writes for a session that
     * has since been taken over are discarded.
     */
    void write(final List<SessionWrite> writes) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            new WriteStatement(writes).execute(connection);
        }
    }

    /** Deletes messages beyond a limit, and returns for how many sessions it did. */
    int forget(final int maxPerSession, final int maxDays, final long maxBytesPerFirm) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setNetworkTimeout(Runnable::run, CLEANING_TIMEOUT_MS);
            return Sql.change(connection, FORGET, maxBytesPerFirm, maxBytesPerFirm, maxPerSession, maxDays);
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
