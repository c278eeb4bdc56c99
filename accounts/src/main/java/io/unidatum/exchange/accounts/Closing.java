package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes accounts and erases their owners. The cluster keeps an account's keys without any permission, which no other
 * key is: from that, the journal tells whom to erase again after PostgreSQL was restored. Thread safe.
 */
record Closing(Database database, KeyCommands commands, Firms firms, MailQueue mails) {
    private static final Logger LOGGER = LoggerFactory.getLogger(Closing.class);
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

    /** Refuses a firm that has money, or orders and withdrawals that hold some. One query, so no transfer hides any. */
    private void requireEmpty(final Person person) {
        firms.awaitLedger();
        final Long account = database.find(FUNDED, row -> row.getLong(1), person.account(), person.account());
        if (account != null) {
            throw new Refusal(
                    409, "NOT_EMPTY", "account " + account + " still has money: withdraw or convert all of it first");
        }
    }

    /** Ends all keys and sessions first: whoever is erased can do nothing any more. */
    void close(final Person person) {
        requireEmpty(person);
        MarketKeys.forgetTokens(database, person);
        final List<Long> accounts = new ArrayList<>(firms.subAccounts(person));
        // Last, since its buried keys tell that the person is to be erased.
        accounts.add(person.account());
        accounts.forEach(account -> bury(person, account));
        erase(person);
        mails.tell(
                person,
                "Your account is closed",
                "Your account " + person.account() + " is closed. Your e-mail address and log-in data are erased."
                        + " Send nothing to its deposit addresses any more.\n");
    }

    private void bury(final Person person, final long account) {
        final List<long[]> keys =
                database.list(KEYS, row -> new long[] {row.getLong(1), row.getLong(2)}, person.id(), account, account);
        keys.forEach(key -> commands.bury(account, key[0], key[1]));
    }

    /** Erases again whom a restored database has brought back. */
    void repeat() {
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
                    // One that is being sent is locked, perhaps for minutes, and deleted once it is sent.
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
