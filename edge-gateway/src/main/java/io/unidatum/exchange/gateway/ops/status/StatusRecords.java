package io.unidatum.exchange.gateway.ops.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Queue;
import javax.sql.DataSource;

/** Stores and reads the availability measurements of all gateways in PostgreSQL. Methods block. Thread safe. */
public record StatusRecords(DataSource database) {
    /**
     * The session settings. Commits do not wait for a standby, because a waiting backend would outlive its connection,
     * and each retry would leak another one.
     */
    private static final String SESSION =
            "SET TIME ZONE 'UTC'; SET statement_timeout = '4s'; SET synchronous_commit = local; SET jit = off";

    private static final String RECORD = "SELECT record_status(?, json_populate_record(NULL::status_minutes, ?::json))";
    private static final String RECORD_TERM = "SELECT record_leader(?, ?, ?::timestamptz)";

    /** Returns the public report of uptime, latency, incidents and leader changes for the last 90 days. */
    public JsonNode history() throws SQLException {
        try (InputStream query = StatusRecords.class.getResourceAsStream("history.sql");
                Connection connection = database.getConnection()) {
            // The connection may be a pool's, whose next user needs durable commits. Closing it ends the settings.
            connection.setAutoCommit(false);
            Sql.execute(connection, SESSION.replace("SET ", "SET LOCAL "));
            final String sql = new String(query.readAllBytes(), StandardCharsets.UTF_8);
            return Json.parseTrusted(Sql.find(connection, sql, row -> row.getBytes(1)));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Stores rows and removes them from the queue. Storing a row is idempotent. */
    void write(final long gateway, final Queue<String> rows) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.execute(connection, SESSION);
            for (String row = rows.peek(); row != null; row = rows.peek()) {
                Sql.execute(connection, RECORD, gateway, row);
                rows.remove(row);
            }
        }
    }

    /** Stores terms and removes them from the queue. A term is stored once, whichever gateways report it. */
    void writeTerms(final Queue<LeaderRecorder.Term> terms) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.execute(connection, SESSION);
            for (LeaderRecorder.Term term = terms.peek(); term != null; term = terms.peek()) {
                final String seenAt = term.seenAt().toString();
                Sql.execute(connection, RECORD_TERM, term.id(), term.leader(), seenAt);
                terms.remove(term);
            }
        }
    }
}
