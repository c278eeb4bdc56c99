package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes accounts and erases their owners' personal data. While any account of a firm is blocked, nothing is erased.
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
    private static final String TOMBSTONED = """
        (SELECT account_id FROM public.api_keys GROUP BY account_id HAVING bool_and(permissions = 0 AND NOT enabled)) k
        """;
    private static final String TO_ERASE = Person.COLUMNS + "FROM person JOIN " + TOMBSTONED + """
        ON k.account_id = person.account WHERE NOT EXISTS (
          SELECT FROM public.accounts a
          WHERE (a.account_id = k.account_id OR master_account = k.account_id) AND status = 2)
        """;

    /** An account that has ever had the status closed is active because an operator has reopened it. */
    private static final String WITHOUT_STATUS = "SELECT account_id FROM public.accounts a JOIN " + TOMBSTONED + """
        USING (account_id) WHERE status = 1 AND master_account IS NULL
          AND NOT EXISTS (SELECT FROM person WHERE account = a.account_id)
          AND NOT EXISTS (SELECT FROM public.admin_audit u
            WHERE u.account_id = a.account_id AND event = 'AccountChanged' AND details ->> 'status' = 'CLOSED')
        ORDER BY account_id
        """;

    /** Returns the firm's funds as of now. */
    FirmFunds funds(final Person person) {
        firms.awaitLedger();
        return database.run(connection -> FirmFunds.read(connection, person.account()));
    }

    private FirmFunds requireClosable(final Person person, final FundAmounts dust) {
        final FirmFunds funds = funds(person);
        if (funds.blockedAccount() != 0) {
            throw KeyCommands.blocked();
        }
        funds.requireEmpty(dust);
        return funds;
    }

    /**
     * Closes the account. All keys and sessions are revoked before the user is erased, so that no access remains.
     * Each step starts from what the ledger shows, so after a failure the whole can be repeated.
     *
     * @param dust the most that the owner has agreed to give up.
     */
    void close(final Person person, final FundAmounts dust) {
        requireClosable(person, dust);
        // The cluster orders this against blocks and orders. From here on, only a deposit can change the funds.
        commands.close(person.account());
        requireClosable(person, dust).balances().forEach(commands::moveDust);
        UserKeys.clearSessionTokens(database, person);
        final List<Long> accounts = new ArrayList<>(firms.subAccounts(person));
        // The master account comes last, because its tombstoned keys mark the user for erasure.
        accounts.add(person.account());
        accounts.forEach(account -> tombstone(person, account));
        if (funds(person).blockedAccount() != 0) {
            throw KeyCommands.blocked();
        }
        erase(person);
        final String text = "Your account " + person.account() + " is closed. Your e-mail address and log-in data are"
                + " erased. Send nothing to its deposit addresses any more.\n";
        database.run(connection -> mails.notifyUser(connection, person, "Your account is closed", text));
    }

    private void tombstone(final Person person, final long account) {
        final List<long[]> keys =
                database.list(KEYS, row -> new long[] {row.getLong(1), row.getLong(2)}, person.id(), account, account);
        keys.forEach(key -> commands.tombstone(account, key[0], key[1]));
    }

    /**
     * Erases the owners of closed accounts again if a database restore has brought them back, and sets the status of
     * accounts that were closed before the cluster had one for them.
     */
    void completeClosures() {
        database.list(TO_ERASE, Person::read).forEach(this::erase);
        database.list(WITHOUT_STATUS, row -> row.getLong(1)).forEach(this::setStatus);
    }

    private void setStatus(final long account) {
        try {
            commands.close(account);
            LOGGER.info("event=account_closed account={}", account);
        } catch (final RequestRefusal ex) {
            if (ex.status() >= 500) {
                throw ex;
            }
            LOGGER.info("event=account_not_closed account={} reason={}", account, ex.code());
        }
    }

    private void erase(final Person person) {
        final String key = EmailAddresses.keyOf(person.email());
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
