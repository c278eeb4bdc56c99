package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks the browsers that each user has logged in from. Known devices have a separate attempt limit, so failed logins
 * from elsewhere cannot lock out a returning user. Thread safe.
 */
record Devices(PeopleDatabase database) {
    /** The maximum cookie lifetime that browsers allow. */
    static final Duration LIFETIME = Duration.ofDays(400);

    /**
     * Deletes the expired devices among 50 rows, starting at a random primary key. A login adds at most one row, so
     * this cleanup keeps up without a table scan, and without an index on a column that every login updates.
     */
    private static final String FORGET_EXPIRED = """
            DELETE FROM device WHERE ctid = ANY (ARRAY(
              SELECT ctid FROM device WHERE used_at < ? AND ctid = ANY (ARRAY(
                (SELECT ctid FROM device WHERE token_hash >= ? ORDER BY token_hash LIMIT 50)
                UNION ALL (SELECT ctid FROM device ORDER BY token_hash LIMIT 50) LIMIT 50))
              FOR UPDATE SKIP LOCKED))""";

    /** Whether this person has logged in with this device. */
    boolean knows(final Person person, final String token) {
        return person != null
                && token != null
                && database.is(
                        "SELECT EXISTS (SELECT FROM device WHERE token_hash = ? AND person_id = ? AND used_at > ?)",
                        Tokens.hash(token),
                        person.id(),
                        Instant.now().minus(LIFETIME));
    }

    /** Records a device and returns its token. An existing token is reused only if this exchange issued it. */
    String remember(final Person person, final String token) {
        return database.run(connection -> {
            forgetExpired(connection);
            final boolean isOurs = token != null
                    && Sql.is(
                            connection,
                            "SELECT EXISTS (SELECT FROM device WHERE token_hash = ? AND used_at > ?)",
                            Tokens.hash(token),
                            Instant.now().minus(LIFETIME));
            final String kept = isOurs ? token : Tokens.random();
            Sql.change(
                    connection,
                    "INSERT INTO device (token_hash, person_id) VALUES (?, ?)"
                            + " ON CONFLICT (token_hash, person_id) DO UPDATE SET used_at = now()",
                    Tokens.hash(kept),
                    person.id());
            return kept;
        });
    }

    static void forgetExpired(final Connection connection) throws SQLException {
        Sql.change(connection, FORGET_EXPIRED, Instant.now().minus(LIFETIME), Tokens.hash(Tokens.random()));
    }
}
