package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks the browsers that each user has logged in from. Known devices have a separate attempt limit, so failed logins
 * from elsewhere cannot lock out a returning user. Thread safe.
 */
record Devices(Database database) {
    /** The maximum cookie lifetime that browsers allow. */
    static final Duration LIFETIME = Duration.ofDays(400);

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
            Sql.change(
                    connection,
                    "DELETE FROM device WHERE used_at < ?",
                    Instant.now().minus(LIFETIME));
            final boolean isOurs = token != null
                    && Sql.is(
                            connection, "SELECT EXISTS (SELECT FROM device WHERE token_hash = ?)", Tokens.hash(token));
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
}
