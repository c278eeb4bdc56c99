package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/**
 * Decides which Logon owns a stored session, among all gateways. Each takeover raises the session's term, which fences
 * off the previous owner's writes. A takeover is a single SQL statement that repeats the checks. A paused gateway
 * therefore holds no lock, and cannot act on stale reads. Methods block. Thread safe.
 */
record SessionOwnership(DataSource pool, int maxSessionsPerFirm) {
    private static final int MAX_ATTEMPTS = 3;

    /**
     * A commit that waits for an absent standby occupies its PostgreSQL backend even after the client has given up.
     * This lock makes later logons queue behind that commit. A wait for the lock does end when its connection closes,
     * so the logons cannot use up the server's connections.
     */
    private static final String IN_TURN = "(SELECT pg_advisory_xact_lock(hashtext('fix logon'), 0)) IS NOT NULL";

    /**
     * Some clients send whole seconds, so a new Logon may have the same time as the stored one. That is accepted only
     * briefly. A stored time that is far ahead of both the database and this Logon comes from wrong clocks, and must
     * not lock the session.
     */
    private static final String IS_LATEST = """
            (logon_sent_at IS NULL OR logon_sent_at < ?
              OR logon_sent_at > greatest(now(), ?) + interval '5 minutes'
              OR logon_sent_at = ? AND logon_at > now() - interval '2 seconds')""";

    /** The client resends from its oldest request that has no response yet; see {@link OpenRequests#first}. */
    private static final String EXPECTED_NUMBER =
            "least(next_in, (SELECT min(n) FROM unnest(string_to_array(open_requests, ',')::integer[]) n))";

    private static final String STATE = "session_id, term, epoch, next_out, next_in, open_requests, journal_position";

    private static final String FIND = """
            SELECT session_id, %s, %s, next_out FROM fix.session WHERE service = ? AND account_id = ? AND comp_id = ?
            """.formatted(IS_LATEST, EXPECTED_NUMBER);

    private static final String TAKE_OVER = """
            UPDATE fix.session
            SET term = greatest(term + 1, ?), firm_id = ?, logon_sent_at = ?, logon_at = now(), used_at = now()
            WHERE session_id = ? AND %s AND (? OR %s <= ?) AND %s
            RETURNING %s""".formatted(IS_LATEST, EXPECTED_NUMBER, IN_TURN, STATE);

    private static final String CREATE = """
            INSERT INTO fix.session
              (service, account_id, comp_id, journal_position, term, firm_id, logon_sent_at, logon_at)
            SELECT ?, ?, ?, ?, ?, ?, ?, now() WHERE %s
            ON CONFLICT DO NOTHING RETURNING %s""".formatted(IN_TURN, STATE);

    private static final String OF_FIRM = "FROM fix.session WHERE coalesce(firm_id, account_id) = ? AND service = ?";

    /** A connected session stores a heartbeat at least every five minutes, and is therefore never deleted. */
    private static final String DELETE_LEAST_USED = """
            WITH gone AS (
              DELETE FROM fix.session WHERE session_id = (SELECT session_id %s ORDER BY used_at LIMIT 1)
                AND used_at < now() - interval '10 minutes' AND %s
              RETURNING session_id
            ), messages AS (DELETE FROM fix.message WHERE session_id = (SELECT session_id FROM gone)
            ), notes AS (DELETE FROM fix.note WHERE session_id = (SELECT session_id FROM gone)
            ), expiries AS (DELETE FROM fix.expiry WHERE session_id = (SELECT session_id FROM gone))
            SELECT count(*) FROM gone""".formatted(OF_FIRM, IN_TURN);

    private static final String NOTES = "SELECT name, value FROM fix.note WHERE session_id = ?";

    /** Tells a resumed session from a newly created one. */
    enum Origin {
        RESUMED,
        CREATED,
        /**
         * Created in place of the firm's least used session. An earlier session of the same name may have been deleted
         * in the same way.
         */
        CREATED_AT_LIMIT
    }

    /**
     * A Logon's claim to its session.
     *
     * @param minTerm the lowest term that it may get.
     * @param skipped how many outbound numbers the session will skip, because the client may have counted Logouts.
     * @param isWanted whether the client is still waiting; asked just before anything is changed.
     */
    record Claim(Logon logon, long firm, long minTerm, int skipped, BooleanSupplier isWanted) {}

    record Owned(SessionState state, Origin origin) {}

    /** Supplies the event position at which a new session starts. */
    interface FirstPosition {
        long get() throws SQLException;
    }

    private record Stored(long sessionId, boolean isLatest, int expectedNumber, int nextOut) {}

    /** Takes a session over or creates it. A refused claim has changed nothing. */
    Owned acquire(final Claim claim, final FirstPosition firstPosition) throws SQLException, FixLogonCheck.Refused {
        // If a statement changes no row, another connection has changed the session since the check.
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            final Stored stored = find(claim.logon());
            final Owned owned = stored == null ? create(claim, firstPosition.get()) : takeOver(claim, stored);
            if (owned != null) {
                return owned;
            }
        }
        throw new FixLogonCheck.Refused("other connections are logging on to this session");
    }

    private Stored find(final Logon logon) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return Sql.find(
                    connection,
                    FIND,
                    row -> new Stored(row.getLong(1), row.getBoolean(2), row.getInt(3), row.getInt(4)),
                    logon.sentAt(),
                    logon.sentAt(),
                    logon.sentAt(),
                    logon.key().purpose().text(),
                    logon.key().account(),
                    logon.key().compId());
        }
    }

    private Owned takeOver(final Claim claim, final Stored stored) throws SQLException, FixLogonCheck.Refused {
        final Logon logon = claim.logon();
        if (!stored.isLatest()) {
            throw new FixLogonCheck.Refused(Logon.SUPERSEDED);
        }
        if (!logon.isReset() && logon.number() < stored.expectedNumber()) {
            throw new FixLogonCheck.Refused("MsgSeqNum too low, expecting " + stored.expectedNumber()
                    + " but received " + logon.number()
                    + ": if you no longer have this session's numbers, log on with ResetSeqNumFlag (141) = Y");
        }
        requireSent(claim, stored.nextOut());
        final Instant sentAt = logon.sentAt();
        try (Connection connection = pool.getConnection()) {
            requireWanted(claim);
            final SessionState state = state(
                    connection,
                    TAKE_OVER,
                    claim.minTerm(),
                    claim.firm(),
                    sentAt,
                    stored.sessionId(),
                    sentAt,
                    sentAt,
                    sentAt,
                    logon.isReset(),
                    logon.number());
            if (state == null) {
                return null;
            }
            // Read the notes after the takeover: the previous owner can write until then.
            Sql.each(
                    connection, NOTES, row -> state.notes().put(row.getString(1), row.getString(2)), state.sessionId());
            return new Owned(state, Origin.RESUMED);
        }
    }

    private Owned create(final Claim claim, final long position) throws SQLException, FixLogonCheck.Refused {
        requireSent(claim, 1);
        final SessionState.Key key = claim.logon().key();
        final String service = key.purpose().text();
        try (Connection connection = pool.getConnection()) {
            final boolean isFull =
                    Sql.number(connection, "SELECT count(*) " + OF_FIRM, claim.firm(), service) >= maxSessionsPerFirm;
            requireWanted(claim);
            if (isFull && Sql.number(connection, DELETE_LEAST_USED, claim.firm(), service) == 0) {
                throw new FixLogonCheck.Refused("your firm has used " + maxSessionsPerFirm
                        + " sessions in the last ten minutes: log on with the SenderCompID (49) of one of them");
            }
            final SessionState state = state(
                    connection,
                    CREATE,
                    service,
                    key.account(),
                    key.compId(),
                    position,
                    claim.minTerm(),
                    claim.firm(),
                    claim.logon().sentAt());
            return state == null ? null : new Owned(state, isFull ? Origin.CREATED_AT_LIMIT : Origin.CREATED);
        }
    }

    /** Refuses a client that claims to have received messages which were never sent. */
    private static void requireSent(final Claim claim, final int nextOut) throws FixLogonCheck.Refused {
        final int next = nextOut + claim.skipped();
        if (claim.logon().nextExpected() > next) {
            throw new FixLogonCheck.Refused("NextExpectedMsgSeqNum (789) too high, the next message is " + next
                    + ": if your numbers are not this session's, log on with ResetSeqNumFlag (141) = Y");
        }
    }

    private static void requireWanted(final Claim claim) throws FixLogonCheck.Refused {
        if (!claim.isWanted().getAsBoolean()) {
            throw new FixLogonCheck.Refused("the connection has ended");
        }
    }

    private static SessionState state(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        return Sql.find(
                connection,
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
    }
}
