package io.unidatum.exchange.backend;

import io.unidatum.exchange.backend.BackEndContext.KeySecrets;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.BooleanType;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Issues, lists and revokes the back end's API keys. Thread safe. */
record Keys(Database database, Changes changes, Accounts accounts, KeySecrets secrets) {
    private static final int FIRST_GENERATION = 1;
    private static final String BY_ID = Key.QUERY + "AND external_id = ? ORDER BY issued_at LIMIT 1";
    private static final String AFTER = Key.QUERY + "AND external_id > ? ORDER BY external_id LIMIT " + Accounts.PAGE;
    private static final String LAST_GAP = "SELECT coalesce(max(sequence), 0) FROM recovery_marks WHERE kind = 'gap'";

    /** Returns the key with its secret. A repetition returns the same, because the first response may be lost. */
    Key issue(final String accountId, final String id, final Set<Permission> permissions) throws SQLException {
        final Account account = accounts.get(accountId);
        if (find(account, id) == null) {
            create(account, id, permissions);
        }
        final Key key = find(account, id);
        if (key == null) {
            throw new Refusal(409, "OTHER_KEY", "another key has the number for this id: use another id");
        }
        if (key.revoked()) {
            throw new Refusal(409, "API_KEY_REVOKED", "this key is revoked, which is final: use another id");
        }
        if (key.generation() != FIRST_GENERATION) {
            throw new Refusal(409, "OTHER_KEY", "an operator has replaced this key's secret: use another id");
        }
        if (!key.permissions().equals(permissions)) {
            throw new Refusal(409, "OTHER_KEY", "the key under this id has other permissions: use another id");
        }
        return key.withSecret(HexFormat.of().formatHex(secrets.secretOf(key.number(), FIRST_GENERATION)));
    }

    Key revoke(final String accountId, final String id) throws SQLException {
        final Account account = accounts.known(accountId);
        if (find(account, id) == null) {
            changes.awaitLedger();
        }
        final Key key = find(account, id);
        if (key == null) {
            throw new Refusal(404, "UNKNOWN_API_KEY", "you have issued no key under the id " + id);
        }
        changes.make(account.number(), commands -> commands.setBackEndKey()
                .apiKeyId(key.number())
                .enabled(BooleanType.FALSE)
                .externalId(id));
        return find(account, id);
    }

    List<Key> list(final String accountId, final String after) throws SQLException {
        final long account = accounts.get(accountId).number();
        return database.byIndex(connection -> Sql.list(connection, AFTER, Key::read, account, after));
    }

    private void create(final Account account, final String id, final Set<Permission> permissions) throws SQLException {
        final long number = Numbers.key(account, id, database.transact(connection -> Sql.number(connection, LAST_GAP)));
        changes.make(account.number(), commands -> commands.setBackEndKey()
                .apiKeyId(number)
                .enabled(BooleanType.TRUE)
                .externalId(id)
                .permissions()
                .read(permissions.contains(Permission.READ))
                .trade(permissions.contains(Permission.TRADE))
                .withdraw(permissions.contains(Permission.WITHDRAW)));
    }

    private Key find(final Account account, final String id) throws SQLException {
        return database.byIndex(connection -> Sql.find(connection, BY_ID, Key::read, account.number(), id));
    }
}
