package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The one SQL statement that stores the writes of many sessions. Rows are bound as one array per column, which the JDBC
 * driver maps natively. The statement may be repeated. Not thread safe.
 */
final class WriteStatement {
    /** A writer with a stale term updates no session row, and therefore stores no messages or notes. */
    private static final String SESSIONS_AND_MESSAGES = """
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
            )""";

    private static final String NOTES = """
            , news AS (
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
            )""";

    private static final String RESULT = " SELECT session_id FROM kept";
    private static final String WITH_NOTES = SESSIONS_AND_MESSAGES + NOTES + RESULT;
    /** Most writes have no notes, and PostgreSQL sets up every part of a statement, even one without rows. */
    private static final String WITHOUT_NOTES = SESSIONS_AND_MESSAGES + RESULT;

    private final Map<Long, SessionState> latest = new HashMap<>();
    private final List<SessionWrite> present = new ArrayList<>();
    private final Map<Note, String> notes = new HashMap<>();
    private int messageCount;

    private record Note(long sessionId, String name) {}

    /** Leaves out the writes for a session that a later one of them has taken over. */
    WriteStatement(final List<SessionWrite> writes) {
        for (final SessionWrite write : writes) {
            latest.merge(
                    write.state().sessionId(), write.state(), (one, other) -> other.term() >= one.term() ? other : one);
        }
        for (final SessionWrite write : writes) {
            final SessionState state = write.state();
            if (state.term() == latest.get(state.sessionId()).term()) {
                present.add(write);
                messageCount += write.messages().size();
                // The last write of each note wins.
                state.notes().forEach((name, value) -> notes.put(new Note(state.sessionId(), name), value));
            }
        }
    }

    /** Runs the statement, and marks the writes that it has stored. */
    void execute(final Connection connection) throws SQLException {
        final List<Object> columns = new ArrayList<>(sessionColumns(latest.values()));
        columns.addAll(messageColumns());
        if (!notes.isEmpty()) {
            columns.addAll(noteColumns());
        }
        final String sql = notes.isEmpty() ? WITHOUT_NOTES : WITH_NOTES;
        final Set<Long> kept = new HashSet<>(Sql.list(connection, sql, row -> row.getLong(1), columns.toArray()));
        for (final SessionWrite write : present) {
            if (kept.contains(write.state().sessionId())) {
                write.markStored();
            }
        }
    }

    private static List<Object> sessionColumns(final Collection<SessionState> states) {
        final long[] ids = new long[states.size()];
        final long[] terms = new long[ids.length];
        final int[] epochs = new int[ids.length];
        final int[] nextOut = new int[ids.length];
        final int[] nextIn = new int[ids.length];
        final String[] openRequests = new String[ids.length];
        final long[] positions = new long[ids.length];
        int row = 0;
        for (final SessionState state : states) {
            ids[row] = state.sessionId();
            terms[row] = state.term();
            epochs[row] = state.epoch();
            nextOut[row] = state.nextOut();
            nextIn[row] = state.nextIn();
            openRequests[row] = state.openRequests();
            positions[row] = state.position();
            row++;
        }
        return List.of(ids, terms, epochs, nextOut, nextIn, openRequests, positions);
    }

    private List<Object> messageColumns() {
        final long[] ids = new long[messageCount];
        final int[] epochs = new int[messageCount];
        final int[] sequences = new int[messageCount];
        final String[] texts = new String[messageCount];
        int row = 0;
        for (final SessionWrite write : present) {
            for (final SessionWrite.Content message : write.messages()) {
                ids[row] = write.state().sessionId();
                epochs[row] = message.epoch();
                sequences[row] = message.sequence();
                texts[row] = message.text();
                row++;
            }
        }
        return List.of(ids, epochs, sequences, texts);
    }

    private List<Object> noteColumns() {
        return List.of(
                notes.keySet().stream().mapToLong(Note::sessionId).toArray(),
                notes.keySet().stream().map(Note::name).toArray(String[]::new),
                notes.values().toArray(String[]::new));
    }
}
