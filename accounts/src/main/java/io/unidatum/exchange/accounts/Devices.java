package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.time.Duration;
import java.time.Instant;

/**
 * Browsers that people have logged in with. Each has attempts of its own, so that wrong passwords from elsewhere lock
 * nobody out who comes back. Thread safe.
 */
record Devices(Database database) {
    /** As long as browsers keep a cookie. */
    static final Duration LIFE = Duration.ofDays(400);

    /** Whether this person has logged in with this device. */
    boolean knows(final Person person, final String token) {
        return person != null
                && token != null
                && database.is(
                        "SELECT EXISTS (SELECT FROM device WHERE token_hash = ? AND person_id = ? AND used_at > ?)",
                        Tokens.hash(token),
                        person.id(),
                        Instant.now().minus(LIFE));
    }

    /** Remembers a device. Returns its token: a new one unless it has one of this exchange. */
    String remember(final Person person, final String token) {
        return database.run(connection -> {
            Sql.change(
                    connection,
                    "DELETE FROM device WHERE used_at < ?",
                    Instant.now().minus(LIFE));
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
