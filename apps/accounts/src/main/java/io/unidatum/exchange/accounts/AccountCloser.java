package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes accounts and erases their owners' personal data.
 *
 * <p>The keys of a closed account remain in the cluster with no permissions, a state that no other key has. These
 * tombstones are recorded in the journal, so they identify the users to erase again after PostgreSQL is restored from a
 * backup. Thread safe.
 */
record AccountCloser(PeopleDatabase database, KeyCommands commands, Firms firms, MailQueue mails) {
    private static final Logger LOGGER = LoggerFactory.getLogger(AccountCloser.class);
    private static final String KEYS = """
        SELECT id, max(generation) FROM (SELECT key_id AS id, generation FROM market_key
          WHERE person_id = ? AND account = ?
          UNION ALL SELECT api_key_id, generation FROM public.api_keys WHERE account_id = ?) k GROUP BY id
        """;
    private static final String FUNDED = """
        SELECT account_id FROM public.accounts JOIN public.balances USING (account_id)
        WHERE (account_id = ? OR master_account = ?) AND (available <> 0 OR held <> 0) LIMIT 1
        """;
    private static final String CLOSED = Person.COLUMNS + """
        FROM person JOIN (SELECT account_id FROM public.api_keys GROUP BY account_id
          HAVING bool_and(permissions = 0 AND NOT enabled)) k ON k.account_id = person.account
        """;

    /**
     * Throws if any account of the firm has an available or held balance. A single query covers all accounts, so a
     * concurrent transfer between them cannot hide funds.
     */
    private void requireEmpty(final Person person) {
        firms.awaitLedger();
        final Long account = database.find(FUNDED, row -> row.getLong(1), person.account(), person.account());
        if (account != null) {
            throw new RequestRefusal(
                    409, "NOT_EMPTY", "account " + account + " still has money: withdraw or convert all of it first");
        }
    }

    /** Closes the account. All keys and sessions are revoked before the user is erased, so that no access remains. */
    void close(final Person person) {
        requireEmpty(person);
        UserKeys.clearSessionTokens(database, person);
        final List<Long> accounts = new ArrayList<>(firms.subAccounts(person));
        // The master account comes last, because its tombstoned keys mark the user for erasure.
        accounts.add(person.account());
        accounts.forEach(account -> tombstone(person, account));
        erase(person);
        mails.notifyUser(
                person,
                "Your account is closed",
                "Your account " + person.account() + " is closed. Your e-mail address and log-in data are erased."
                        + " Send nothing to its deposit addresses any more.\n");
    }

    private void tombstone(final Person person, final long account) {
        final List<long[]> keys =
                database.list(KEYS, row -> new long[] {row.getLong(1), row.getLong(2)}, person.id(), account, account);
        keys.forEach(key -> commands.tombstone(account, key[0], key[1]));
    }

    /** Erases the owners of closed accounts again if a database restore has brought them back. */
    void eraseClosedAccounts() {
        final boolean hasLedger = database.is("SELECT to_regclass('public.api_keys') IS NOT NULL");
        if (hasLedger) {
            database.list(CLOSED, Person::read).forEach(this::erase);
        }
    }

    private void erase(final Person person) {
        final String key = Person.keyOf(person.email());
        database.run(connection -> {
            Sql.change(
                    connection,
                    // Skip a message being sent: it may stay locked for minutes, and is deleted once sent.
                    "DELETE FROM message WHERE message_id IN (SELECT message_id FROM message"
                            + " WHERE lower(recipient COLLATE \"C\") = ?"
                            + " OR recipient IN (SELECT email FROM link WHERE person_id = ?) FOR UPDATE SKIP LOCKED)",
                    key,
                    person.id());
            Sql.change(connection, "DELETE FROM link WHERE email_key = ?", key);
            Sql.change(connection, "DELETE FROM attempt WHERE strpos(subject || ' ', ?) > 0", " " + key + " ");
            Sql.change(
                    connection,
                    "UPDATE support_request SET email = NULL, ended_at = coalesce(ended_at, now()),"
                            + " result = coalesce(result, 'the account was closed') WHERE person_id = ?",
                    person.id());
            return Sql.change(connection, "DELETE FROM person WHERE person_id = ?", person.id());
        });
        LOGGER.info("event=person_erased account={}", person.account());
    }
}
