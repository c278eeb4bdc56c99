package io.unidatum.exchange.gateway.protocol.fix.session;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.history.ArchivedPeriods;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import javax.sql.DataSource;

/**
 * Accesses the PostgreSQL schema {@code fix}, through which all gateways share sessions. Each takeover increments the
 * session's term, and writes apply only if their term matches, which fences off the previous owner. Methods block.
 * Thread safe.
 */
final class SessionDatabase implements AutoCloseable {
    private static final String SCHEMA = "fix";
    private static final int CONNECTIONS = 3;

    /**
     * A commit that waits for an absent standby occupies its backend even after the client has given up. The lock makes
     * later logons queue behind it, where they do end with their connections, so they cannot exhaust the server's.
     */
    private static final String TAKE_OVER = """
            UPDATE fix.session SET term = term + 1, used_at = now()
            WHERE service = ? AND account_id = ? AND comp_id = ?
                AND (SELECT pg_advisory_xact_lock(hashtext('fix logon'), 0)) IS NOT NULL
            RETURNING session_id, term, epoch, next_out, next_in, open_requests, journal_position""";

    private static final String BEGIN = """
            INSERT INTO fix.session (service, account_id, comp_id, journal_position) VALUES (?, ?, ?, ?)
            ON CONFLICT (service, account_id, comp_id) DO UPDATE SET term = session.term + 1
            RETURNING session_id, term, epoch, next_out, next_in, open_requests, journal_position""";

    /** A writer with a stale term updates no session row, and therefore stores no messages or notes. */
    private static final String WRITE = """
            WITH kept AS (
              UPDATE fix.session s SET epoch = n.epoch, next_out = n.next_out, next_in = n.next_in,
                open_requests = n.open_requests, journal_position = n.journal_position, used_at = now()
              FROM unnest(?::bigint[], ?::bigint[], ?::integer[], ?::integer[], ?::integer[], ?::text[], ?::bigint[])
                AS n (session_id, term, epoch, next_out, next_in, open_requests, journal_position)
              WHERE s.session_id = n.session_id AND s.term = n.term
              RETURNING s.session_id
            ), stored AS (
              INSERT INTO fix.message (session_id, epoch, sequence, content)
              SELECT m.session_id, m.epoch, m.sequence, m.content
              FROM unnest(?::bigint[], ?::integer[], ?::integer[], ?::text[])
                AS m (session_id, epoch, sequence, content)
              JOIN kept USING (session_id)
              ON CONFLICT DO NOTHING
            ), news AS (
              SELECT session_id, name, value
              FROM unnest(?::bigint[], ?::text[], ?::text[]) AS n (session_id, name, value)
              JOIN kept USING (session_id)
            ), noted AS (
              INSERT INTO fix.note (session_id, name, value)
              SELECT session_id, name, value FROM news WHERE value IS NOT NULL
              ON CONFLICT (session_id, name) DO UPDATE SET value = excluded.value
            ), forgotten AS (
              DELETE FROM fix.note old USING news
              WHERE old.session_id = news.session_id AND old.name = news.name AND news.value IS NULL
            )
            SELECT session_id FROM kept""";

    private static final String LAST_EXPIRED = "SELECT sequence FROM fix.expiry WHERE session_id = ? AND epoch = ?";

    private static final String MESSAGES = """
            SELECT content FROM fix.message WHERE session_id = ? AND epoch = ? AND sequence BETWEEN ? AND ?
            ORDER BY sequence""";

    private static final String NOTES = "SELECT name, value FROM fix.note WHERE session_id = ?";

    private static final String FORGET = """
            WITH deleted AS (
              DELETE FROM fix.message m USING fix.session s WHERE m.session_id = s.session_id
              AND (m.epoch < s.epoch OR m.sequence < s.next_out - ? OR m.sent_at < now() - ? * interval '1 day')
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

    /** Takes a session over from its current owner, or returns null if it does not exist. */
    SessionState takeOver(final SessionState.Key key) throws SQLException {
        return state(TAKE_OVER, key.purpose().text(), key.account(), key.compId());
    }

    /** Creates a session that starts at the given event position. */
    SessionState begin(final SessionState.Key key, final long position) throws SQLException {
        return state(BEGIN, key.purpose().text(), key.account(), key.compId(), position);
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
        return query(MESSAGES, row -> row.getString(1), sessionId, epoch, first, last);
    }

    /**
     * Stores the writes of many sessions in one statement, and marks those that succeeded. Writes for a session that
     * has since been taken over are discarded.
     */
    void write(final List<SessionWrite> writes) throws SQLException {
        final Map<Long, SessionState> latest = new HashMap<>();
        for (final SessionWrite write : writes) {
            latest.merge(
                    write.state().sessionId(), write.state(), (one, other) -> other.term() >= one.term() ? other : one);
        }
        final List<SessionWrite> present = writes.stream()
                .filter(write -> write.state().term()
                        == latest.get(write.state().sessionId()).term())
                .toList();
        final List<SessionWrite> messages =
                present.stream().filter(write -> write.content() != null).toList();
        // The last write of each note wins.
        final Map<Map.Entry<Long, String>, String> notes = new HashMap<>();
        for (final SessionWrite write : present) {
            final SessionState state = write.state();
            state.notes().forEach((name, value) -> notes.put(Map.entry(state.sessionId(), name), value));
        }
        final Set<Long> kept = Set.copyOf(query(
                WRITE,
                row -> row.getLong(1),
                longs(latest.values(), SessionState::sessionId),
                longs(latest.values(), SessionState::term),
                numbers(latest.values(), SessionState::epoch),
                numbers(latest.values(), SessionState::nextOut),
                numbers(latest.values(), SessionState::nextIn),
                texts(latest.values(), SessionState::openRequests),
                longs(latest.values(), SessionState::position),
                longs(messages, write -> write.state().sessionId()),
                numbers(messages, write -> write.state().epoch()),
                numbers(messages, SessionWrite::sequence),
                texts(messages, SessionWrite::content),
                longs(notes.keySet(), Map.Entry::getKey),
                texts(notes.keySet(), Map.Entry::getValue),
                texts(notes.values(), value -> value)));
        present.stream()
                .filter(write -> kept.contains(write.state().sessionId()))
                .forEach(write -> write.isStored().set(true));
    }

    /** Deletes messages beyond the age limit or the per-session limit, and returns for how many sessions it did. */
    int forget(final int maxMessages, final int maxDays) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.change(connection, FORGET, maxMessages, maxDays);
        }
    }

    @Override
    public void close() {
        pool.close();
    }

    private SessionState state(final String sql, final Object... values) throws SQLException {
        final List<SessionState> found = query(
                sql,
                row -> new SessionState(
                        row.getLong(1),
                        row.getLong(2),
                        row.getInt(3),
                        row.getInt(4),
                        row.getInt(5),
                        row.getString(6),
                        row.getLong(7),
                        new HashMap<>()),
                values);
        if (found.isEmpty()) {
            return null;
        }
        // Read the notes after the takeover: the previous owner can write until then.
        final SessionState state = found.get(0);
        query(NOTES, row -> state.notes().put(row.getString(1), row.getString(2)), state.sessionId());
        return state;
    }

    private <T> List<T> query(final String sql, final Sql.Row<T> row, final Object... values) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.list(connection, sql, row, values);
        }
    }

    // Rows are bound as one array per column. The JDBC driver maps these array types natively.

    private static <T> long[] longs(final Collection<T> rows, final ToLongFunction<T> column) {
        return rows.stream().mapToLong(column).toArray();
    }

    private static <T> int[] numbers(final Collection<T> rows, final ToIntFunction<T> column) {
        return rows.stream().mapToInt(column).toArray();
    }

    private static <T> String[] texts(final Collection<T> rows, final Function<T, String> column) {
        return rows.stream().map(column).toArray(String[]::new);
    }
}
