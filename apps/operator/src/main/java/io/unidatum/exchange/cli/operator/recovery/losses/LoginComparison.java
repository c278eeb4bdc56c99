package io.unidatum.exchange.cli.operator.recovery.losses;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Compares the log-ins of a replaced database with the restored ones. Nothing is copied, because a lost change may be a
 * thief's. A log-in whose password, e-mail address or second factor has changed is locked, and each factor and
 * withdrawal address that was removed stops working again. Not thread safe.
 */
public final class LoginComparison {
    private static final String COMPARED = """
            INSERT INTO replaced_databases (ended_at, logins_compared_at) VALUES (?, clock_timestamp())
            ON CONFLICT (ended_at) DO UPDATE SET logins_compared_at = excluded.logins_compared_at""";
    private static final String OWNER = "person_id = (SELECT person_id FROM people.person WHERE account = ?)";
    private static final String RANDOM = "sha256(uuid_send(gen_random_uuid()))";

    /** The secret becomes a random one. Without any second factor, access to the mailbox would open the account. */
    private static final String SPOIL_APP =
            "UPDATE people.person SET totp_secret = " + RANDOM + ", totp_pending = NULL WHERE account = ?";

    private static final String SPOIL_PASSKEYS = "UPDATE people.passkey SET credential_id = " + RANDOM + " WHERE "
            + OWNER + " AND encode(sha256(credential_id), 'hex') <> ALL (?)";
    private static final String REMOVE_CODES =
            "DELETE FROM people.recovery_code WHERE " + OWNER + " AND encode(sha256(code_hash), 'hex') <> ALL (?)";

    /** The beneficiary counts, because it names the bank. An extract that 0.6.0 has saved lists entries without it. */
    private static final String REMOVE_ADDRESSES = "DELETE FROM people.withdrawal_address a WHERE " + OWNER + """
             AND NOT EXISTS (SELECT FROM (VALUES (to_jsonb(a) ->> 'beneficiary'), (NULL)) AS b (name)
              WHERE encode(sha256(convert_to(concat_ws(' ', asset, address, b.name), 'UTF8')), 'hex') = ANY (?))
            """;

    /** An address that was removed and added again had begun to wait anew. */
    private static final String DELAY_ADDRESSES =
            "UPDATE people.withdrawal_address a SET good_from =" + " greatest(good_from, to_timestamp((?::jsonb ->> "
                    + ChangeQueries.ADDRESS_HASH + ")::float8)) WHERE " + OWNER;

    private static final String KEEP_BOOK = """
            INSERT INTO people.address_book AS b (person_id, ends_at)
            SELECT person_id, nullif(to_timestamp(?::float8), 'infinity') FROM people.person WHERE account = ?
            ON CONFLICT (person_id) DO UPDATE SET ends_at = excluded.ends_at, stop_hash = NULL
              WHERE coalesce(excluded.ends_at, 'infinity') > b.ends_at""";
    private static final String TELL_OWNER = """
            INSERT INTO people.message (recipient, subject, body, expires_at)
            SELECT email, 'Your log-in is locked', ?, now() + interval '7 days' FROM people.person
            WHERE account = ? AND password_hash IS NOT NULL""";
    private static final String LOCKED = """
            The exchange was restored from a backup, which lacks a recent change of your password or second factor.
            To protect your account, its log-in is locked. Please reset your password on the log-in page.
            A second factor that you had removed or replaced no longer works. If you have no other, ask support.
            """;
    private static final List<String> LOCK = List.of(
            "UPDATE people.market_key SET ended_at = now(), token_hash = NULL WHERE is_session AND ended_at IS NULL"
                    + " AND " + OWNER,
            "DELETE FROM people.link WHERE (SELECT email_key = link.email_key OR person_id = link.person_id"
                    + " FROM people.person WHERE account = ?)",
            "UPDATE people.person SET password_hash = NULL WHERE account = ?");
    private static final String IS_MOVING = """
            SELECT EXISTS (SELECT FROM people.support_request WHERE account = ? AND kind = 'email' AND asked_at > ?)""";
    private static final String FUNDS = """
            SELECT name, available + held FROM balances JOIN assets USING (asset_id)
            WHERE account_id = ? AND available + held > 0 ORDER BY name""";

    private final Connection restored;
    private final ReplacedDatabase replaced;
    private final Consumer<String> report;
    private final List<Repair> repairs = new ArrayList<>();

    /** Creates a comparison that describes each of its changes to {@code report}. */
    public LoginComparison(
            final RestoredLedger ledger, final ReplacedDatabase replaced, final Consumer<String> report) {
        restored = ledger.connection();
        this.replaced = replaced;
        this.report = report;
    }

    /**
     * Runs the comparison. Only its first complete run changes log-ins, because afterwards a difference may be the
     * owner's reset.
     *
     * @param block blocks an account whose restored e-mail address may no longer be its owner's.
     * @return what is left for the operator.
     */
    public List<Repair> run(final boolean dryRun, final LongConsumer block) throws SQLException {
        final boolean isFirst = !new RestoredLedger(restored).isCompared(replaced);
        if (replaced.hasLogins() && ChangeQueries.hasLogins(restored)) {
            replaced.eachLogin(logins -> {
                final Map<Long, JsonNode> own = restoredLogins(logins.keySet());
                for (final Map.Entry<Long, JsonNode> login : logins.entrySet()) {
                    final long account = login.getKey();
                    if (!own.containsKey(account)) {
                        reportLostLogin(account);
                    } else if (!own.get(account).equals(login.getValue())) {
                        final Difference difference = new Difference(account, own.get(account), login.getValue());
                        if (isFirst) {
                            restrict(difference, dryRun, block);
                        }
                        reportLostAddress(difference);
                    }
                }
            });
        }
        if (isFirst && !dryRun) {
            Sql.change(restored, COMPARED, replaced.endedAt());
        }
        return repairs;
    }

    private Map<Long, JsonNode> restoredLogins(final Set<Long> accounts) throws SQLException {
        final Map<Long, JsonNode> logins = new HashMap<>();
        final Object ids = accounts.toArray(Long[]::new);
        Sql.each(
                restored,
                ChangeQueries.LOGINS + " AND account = ANY (?)",
                row -> logins.put(row.getLong(1), RecordedChange.json(row, 2)),
                ids);
        return logins;
    }

    private void restrict(final Difference login, final boolean dryRun, final LongConsumer block) throws SQLException {
        final long account = login.account();
        // A recovery code that was only used up is no reason to lock.
        final boolean locks = Stream.of("email", "password", "app", "passkeys").anyMatch(login::differsIn)
                || !List.of(hashes(login.restored(), "codes")).containsAll(List.of(login.latest("codes")));
        if (locks) {
            report.accept("The log-in of account " + account + " is locked until its password is reset");
        }
        if (login.differsIn("email")) {
            block.accept(account);
        }
        if (dryRun) {
            return;
        }
        if (locks) {
            if (!login.differsIn("email")) {
                Sql.change(restored, TELL_OWNER, LOCKED, account);
            }
            for (final String statement : LOCK) {
                Sql.change(restored, statement, account);
            }
        }
        if (login.differsIn("app") && login.restored().hasNonNull("app")) {
            Sql.change(restored, SPOIL_APP, account);
        }
        Sql.change(restored, SPOIL_PASSKEYS, account, login.latest("passkeys"));
        Sql.change(restored, REMOVE_CODES, account, login.latest("codes"));
        Sql.change(restored, REMOVE_ADDRESSES, account, login.latest("addresses"));
        if (login.differsIn("goodFrom") && login.replaced().hasNonNull("goodFrom")) {
            Sql.change(
                    restored, DELAY_ADDRESSES, login.replaced().get("goodFrom").toString(), account);
        }
        if (login.differsIn("bookEnds") && login.replaced().hasNonNull("bookEnds")) {
            Sql.change(restored, KEEP_BOOK, login.replaced().get("bookEnds").asText(), account);
        }
    }

    private void reportLostAddress(final Difference login) throws SQLException {
        if (login.differsIn("email") && !Sql.is(restored, IS_MOVING, login.account(), replaced.endedAt())) {
            repairs.add(new Repair(
                    "Account " + login.account() + " is blocked, because its owner's new e-mail address is lost."
                            + " Identify the owner, and unblock it once the address has changed",
                    RepairCommands.changeEmail(login.account()),
                    RepairCommands.unblock(login.account())));
        }
    }

    /** An account outlives its log-in if the nodes have more than PostgreSQL, or if an operator creates it again. */
    private void reportLostLogin(final long account) throws SQLException {
        final List<String> commands = new ArrayList<>();
        Sql.each(
                restored,
                FUNDS,
                row -> {
                    final String reason = "log-in of account " + account + " lost";
                    final String amount = Decimal8.format(row.getLong(2));
                    commands.addAll(RepairCommands.moveToNewAccount(account, row.getString(1), amount, reason));
                },
                account);
        if (!commands.isEmpty()) {
            commands.add(0, RepairCommands.block(account, "log-in lost"));
            repairs.add(new Repair(
                    "Account " + account + " holds money, but its log-in is lost. Its owner must sign up again",
                    commands));
        }
    }

    private static String[] hashes(final JsonNode login, final String field) {
        return StreamSupport.stream(login.path(field).spliterator(), false)
                .map(JsonNode::asText)
                .toArray(String[]::new);
    }

    /** One log-in, as the two databases have it. */
    private record Difference(long account, JsonNode restored, JsonNode replaced) {
        boolean differsIn(final String field) {
            return !restored.path(field).equals(replaced.path(field));
        }

        /** Returns the hashes that the replaced database had at its end. */
        String[] latest(final String field) {
            return hashes(replaced, field);
        }
    }
}
