package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.KeyOwner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Compares customers' sessions and API keys in the schema {@code people} with those in the ledger. The two differ if
 * only one of PostgreSQL and the nodes has lost changes, or if only one has been repaired.
 *
 * <p>A key from below encoding version 14 may have no recorded owner. It counts as a customer's wherever the accounts
 * service could have created it, because a recovery then revokes it and never grants it again.
 */
public record CustomerKeys(Connection connection) {
    private static final String UNLISTED = """
            SELECT a.api_key_id, a.account_id, a.generation, a.permissions
            FROM api_keys a LEFT JOIN accounts USING (account_id)
            WHERE a.enabled AND coalesce(a.owner = 'CUSTOMER', coalesce(master_account, account_id) >= ?)
              AND NOT EXISTS (SELECT FROM people.market_key k WHERE k.key_id = a.api_key_id
                AND (k.generation > a.generation OR k.generation = a.generation AND k.ended_at IS NULL))""";
    private static final String END_REVOKED = """
            UPDATE people.market_key k SET ended_at = now(), token_hash = NULL FROM api_keys a
            WHERE a.api_key_id = k.key_id AND NOT a.enabled AND a.generation >= k.generation AND k.ended_at IS NULL""";

    /** An API key or a session in the cluster's state. */
    public record Key(long id, long account, long generation, int permissions) {}

    /** Whether a changed key is a customer's or a back end's own, and not one that an operator has created. */
    public static boolean isOwners(final RecordedChange key) {
        if (!key.text("owner").isEmpty()) {
            return !key.text("owner").equals(KeyOwner.OPERATOR.name());
        }
        final long master = key.number("firm") == 0 ? key.account() : key.number("firm");
        return master >= ReservedAccounts.FIRST_PERSON;
    }

    /** Returns the keys that work, but that their owners can neither see nor revoke. */
    public List<Key> unlisted() throws SQLException {
        return Sql.list(
                connection,
                UNLISTED,
                row -> new Key(row.getLong(1), row.getLong(2), row.getLong(3), row.getInt(4)),
                ReservedAccounts.FIRST_PERSON);
    }

    /** Ends the sessions and keys that the cluster has revoked. The accounts service would still accept a session. */
    public void endRevoked() throws SQLException {
        Sql.change(connection, END_REVOKED);
    }
}
