package io.unidatum.exchange.cli.operator.recovery.losses;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.sql.DataSource;

/**
 * A database that a restore or a takeover has replaced. It is either still there, or {@link #save} has kept an extract.
 * One database may hold the extracts of several restores.
 *
 * @param endedAt when it was last written or saved, which also identifies it.
 * @param sequence the sequence of its last event.
 * @param journalTime the time of its last event.
 */
public record ReplacedDatabase(
        DataSource database,
        boolean isExtract,
        Instant endedAt,
        long sequence,
        Instant journalTime,
        boolean hasLogins) {
    private static final String NO_SUCH_DATABASE = "3D000";
    private static final int FETCH_SIZE = 1_000;
    private static final String WHOLE = """
            SELECT committed_at AS ended_at, sequence, coalesce(journal_time, committed_at) AS journal_time,
              to_regclass('people.message') IS NOT NULL AS has_logins
            FROM journal_position WHERE consumer = 'ledger'""";
    private static final String EXTRACTS = "SELECT DISTINCT * FROM saved_databases ORDER BY ended_at";
    private static final String TABLES = """
            CREATE TABLE IF NOT EXISTS saved_databases
                (ended_at timestamptz, sequence bigint, journal_time timestamptz, has_logins boolean);
            CREATE TABLE IF NOT EXISTS saved_changes (ended_at timestamptz, sequence bigint, occurred_at timestamptz,
                event text, account_id bigint, details jsonb);
            CREATE TABLE IF NOT EXISTS saved_logins (ended_at timestamptz, account_id bigint, details jsonb);
            CREATE TABLE IF NOT EXISTS saved_restrictions (ended_at timestamptz, kind text, details jsonb);
            """;
    /** The rows of an extract belong together by {@code now()}, which does not change within a transaction. */
    private static final String INSERTS =
            "SELECT format('INSERT INTO %s VALUES (%%L%s);', now(), %s) FROM (%s) extracted";

    /** Takes a number of log-ins, by account. */
    @FunctionalInterface
    interface LoginConsumer {
        void accept(Map<Long, JsonNode> logins) throws SQLException;
    }

    /** Reads from a database; null stands for nothing. */
    @FunctionalInterface
    interface Reader<T> {
        T read(Connection connection) throws SQLException;
    }

    /** Returns the replaced databases that a database is or holds, oldest first. It need not exist. */
    public static List<ReplacedDatabase> in(final DataSource database) throws SQLException {
        return read(database, connection -> list(database, connection)).orElse(List.of());
    }

    private static List<ReplacedDatabase> list(final DataSource database, final Connection connection)
            throws SQLException {
        final boolean isExtract = ChangeQueries.hasTable(connection, "saved_databases");
        if (!isExtract && !ChangeQueries.hasChanges(connection)) {
            return List.of();
        }
        return Sql.list(
                connection,
                isExtract ? EXTRACTS : WHOLE,
                row -> new ReplacedDatabase(
                        database,
                        isExtract,
                        row.getTimestamp(1).toInstant(),
                        row.getLong(2),
                        row.getTimestamp(3).toInstant(),
                        row.getBoolean(4)));
    }

    /** Reads from a database that need not exist. */
    static <T> Optional<T> read(final DataSource database, final Reader<T> reader) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Optional.ofNullable(reader.read(connection));
        } catch (final SQLException ex) {
            if (NO_SUCH_DATABASE.equals(ex.getSQLState())) {
                return Optional.empty();
            }
            throw ex;
        }
    }

    /**
     * Writes SQL that stores an extract of a database in another one.
     *
     * @param connection a connection with an open transaction.
     * @param after the sequence up to which the backup has the changes.
     */
    public static void save(final Connection connection, final long after, final PrintWriter script)
            throws SQLException {
        if (!ChangeQueries.hasChanges(connection)) {
            return;
        }
        script.print(TABLES);
        save(connection, script, "saved_databases", List.of("sequence", "journal_time", "has_logins"), WHOLE);
        save(
                connection,
                script,
                "saved_changes",
                List.of("sequence", "occurred_at", "event", "account_id", "details"),
                ChangeQueries.changes(connection, after));
        if (ChangeQueries.hasLogins(connection)) {
            save(connection, script, "saved_logins", List.of("account_id", "details"), ChangeQueries.LOGINS);
        }
        for (final String query : restrictionQueries(connection, after)) {
            save(connection, script, "saved_restrictions", List.of("kind", "details"), query);
        }
    }

    private static void save(
            final Connection connection,
            final PrintWriter script,
            final String table,
            final List<String> columns,
            final String query)
            throws SQLException {
        stream(
                connection,
                INSERTS.formatted(table, ", %L".repeat(columns.size()), String.join(", ", columns), query),
                row -> script.println(row.getString(1)));
    }

    /** Returns the changes after a sequence, and those that have none. */
    List<RecordedChange> changesAfter(final long after) throws SQLException {
        try (Connection connection = database.getConnection()) {
            final String query = isExtract
                    ? "SELECT sequence, occurred_at, event, account_id, details FROM saved_changes" + ofThisExtract()
                            + " AND (sequence = 0 OR sequence > " + after + ")"
                    : ChangeQueries.changes(connection, after);
            return Sql.list(connection, query, RecordedChange::read);
        }
    }

    /** Passes all log-ins to a consumer, in portions of a bounded size. */
    void eachLogin(final LoginConsumer consumer) throws SQLException {
        final String query =
                isExtract ? "SELECT account_id, details FROM saved_logins" + ofThisExtract() : ChangeQueries.LOGINS;
        final Map<Long, JsonNode> logins = new TreeMap<>();
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            stream(connection, query, row -> {
                logins.put(row.getLong(1), RecordedChange.json(row, 2));
                if (logins.size() == FETCH_SIZE) {
                    consumer.accept(logins);
                    logins.clear();
                }
            });
        }
        consumer.accept(logins);
    }

    /** Passes on the rows of each {@link StoredRestriction}. The extract of an earlier release has none. */
    void eachRestriction(final long after, final Sql.RowConsumer consumer) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            if (!isExtract) {
                for (final String query : restrictionQueries(connection, after)) {
                    stream(connection, query, consumer);
                }
            } else if (ChangeQueries.hasTable(connection, "saved_restrictions")) {
                stream(connection, "SELECT kind, details FROM saved_restrictions" + ofThisExtract(), consumer);
            }
        }
    }

    private static List<String> restrictionQueries(final Connection connection, final long after) throws SQLException {
        final List<String> queries = new ArrayList<>();
        for (final StoredRestriction kind : StoredRestriction.values()) {
            if (kind.existsIn(connection)) {
                queries.add(kind.query(after));
            }
        }
        return queries;
    }

    private String ofThisExtract() {
        return " WHERE ended_at = '" + endedAt + "'";
    }

    private static void stream(final Connection connection, final String query, final Sql.RowConsumer consumer)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_SIZE);
            final ResultSet rows = statement.executeQuery(query);
            while (rows.next()) {
                consumer.accept(rows);
            }
        }
    }
}
