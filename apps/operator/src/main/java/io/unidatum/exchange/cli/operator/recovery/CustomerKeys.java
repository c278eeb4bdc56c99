package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Compares customers' sessions and API keys in the schema {@code people} with those in the ledger. The two differ if
 * only one of PostgreSQL and the nodes has lost changes, or if only one has been repaired.
 */
public record CustomerKeys(Connection connection) {
    /** The accounts service takes a key's generation from the clock, whereas operators count from 1. */
    private static final long GENERATION_TOLERANCE_S = 3_600;

    private static final String UNLISTED = """
            SELECT a.api_key_id, a.account_id, a.generation, a.permissions FROM api_keys a
            WHERE a.enabled AND abs(a.generation - extract(epoch FROM a.updated_at)) < ?
              AND NOT EXISTS (SELECT FROM people.market_key k WHERE k.key_id = a.api_key_id
                AND (k.generation > a.generation OR k.generation = a.generation AND k.ended_at IS NULL))""";
    private static final String END_REVOKED = """
            UPDATE people.market_key k SET ended_at = now(), token_hash = NULL FROM api_keys a
            WHERE a.api_key_id = k.key_id AND NOT a.enabled AND a.generation >= k.generation AND k.ended_at IS NULL""";

    /** An API key or a session in the cluster's state. */
    public record Key(long id, long account, long generation, int permissions) {}

    /** Whether a change of a key was its owner's, and not an operator's. */
    public static boolean isOwners(final RecordedChange key) {
        return Math.abs(key.number("generation") - key.time().getEpochSecond()) < GENERATION_TOLERANCE_S;
    }

    /** Returns the keys that work, but that their owners can neither see nor revoke. */
    public List<Key> unlisted() throws SQLException {
        return Sql.list(
                connection,
                UNLISTED,
                row -> new Key(row.getLong(1), row.getLong(2), row.getLong(3), row.getInt(4)),
                GENERATION_TOLERANCE_S);
    }

    /** Ends the sessions and keys that the cluster has revoked. The accounts service would still accept a session. */
    public void endRevoked() throws SQLException {
        Sql.change(connection, END_REVOKED);
    }
}
