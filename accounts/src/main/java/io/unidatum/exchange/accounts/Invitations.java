package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.time.Duration;
import java.time.Instant;

/**
 * Links by which somebody shows that an e-mail address is his own, and may choose a password: for a new account or
 * instead of a forgotten password. Nobody can choose one for an address that he cannot read. Thread safe.
 */
record Invitations(AccountsContext context, Database database, Attempts attempts, MailQueue mails) {
    private static final Duration LIFE = Duration.ofHours(2);
    private static final Duration LIFE_OF_MOVE = Duration.ofDays(7);
    private static final int MESSAGES_TO_ONE = 5;
    private static final int MESSAGES_FROM_ONE = 20;
    private static final Duration SPAN = Duration.ofHours(1);
    private static final String FROM = "mail-from ";
    /** After a restore, the owner may have stopped the change of address that a link would complete. */
    private static final String GOOD = """
        SELECT email, person_id FROM link WHERE token_hash = ? AND expires_at > now() AND (person_id IS NULL OR EXISTS (
          SELECT FROM support_request r WHERE r.person_id = link.person_id AND kind = 'email'
            AND told_in = this_database()))
        """;

    /** An address that somebody can read, and whose present one it replaces; 0: nobody's. */
    record Link(String email, long person) {}

    /**
     * Sends a link. The answer is the same whether somebody has this address or not. Returns the message where messages
     * are shown, else null.
     */
    String invite(final String email, final String address, final boolean isReset) {
        attempts.take(FROM + address, MESSAGES_FROM_ONE, SPAN);
        attempts.take("mail-to " + Person.keyOf(email), MESSAGES_TO_ONE, SPAN);
        final String token = Tokens.random();
        return database.run(connection -> {
            final boolean isKnown = Person.find(connection, email) != null;
            if (!isKnown && (isReset || !context.signUpOpen)) {
                return null;
            }
            Sql.change(connection, "DELETE FROM link WHERE expires_at < now()");
            Sql.change(
                    connection,
                    "INSERT INTO link (token_hash, email, email_key, expires_at) VALUES (?, ?, ?, ?)",
                    Tokens.hash(token),
                    email,
                    Person.keyOf(email),
                    Instant.now().plus(LIFE));
            final String text = (isKnown
                            ? "Choose a new password. This ends all your sessions and API keys"
                            : "Choose a password and open your new account")
                    + ":\n\n" + context.publicUrl() + "/#choose-password=" + token + "\n\nThe link works for "
                    + LIFE.toHours() + " hours. If you did not ask for it, ignore this e-mail.\n";
            return mails.put(
                    connection,
                    email,
                    isKnown ? "Reset your password" : "Open your account at the exchange",
                    text,
                    LIFE);
        });
    }

    /** Sends a link to a person's new address. Until it is used, the old one and its password stay. */
    String move(final Person person, final String email) {
        final String token = Tokens.random();
        return database.run(connection -> {
            SupportRequests.requireFree(connection, email);
            Sql.change(
                    connection,
                    "INSERT INTO link (token_hash, email, email_key, expires_at, person_id) VALUES (?, ?, ?, ?, ?)",
                    Tokens.hash(token),
                    email,
                    Person.keyOf(email),
                    Instant.now().plus(LIFE_OF_MOVE),
                    person.id());
            return mails.put(
                    connection,
                    email,
                    "Confirm your new e-mail address",
                    "Choose a password to use this address for your account at the exchange. This ends all your"
                            + " sessions and API keys:\n\n" + context.publicUrl() + "/#choose-password=" + token
                            + "\n\nThe link works for " + LIFE_OF_MOVE.toDays() + " days.\n",
                    LIFE_OF_MOVE);
        });
    }

    /** What a link was sent for. */
    Link find(final String token) {
        final Link link = database.find(GOOD, row -> new Link(row.getString(1), row.getLong(2)), Tokens.hash(token));
        if (link == null) {
            throw new Refusal(410, "LINK_EXPIRED", "this link has been used or has expired: ask for another one");
        }
        return link;
    }

    /**
     * Uses up all links to an address, and what would replace it: the password has been chosen, perhaps because of
     * somebody who had a session and asked for that. Whoever asked for a link may ask for others.
     */
    void useUp(final Person person, final String email, final String address) {
        database.run(connection -> {
            Sql.change(
                    connection,
                    "UPDATE support_request SET ended_at = now(), result = 'the password was replaced', email = NULL"
                            + " WHERE person_id = ? AND kind = 'email' AND asked_by = 'owner' AND ended_at IS NULL",
                    person.id());
            return Sql.change(
                    connection,
                    "DELETE FROM link WHERE email_key = ? OR email = ? OR person_id = ?",
                    Person.keyOf(email),
                    email,
                    person.id());
        });
        attempts.giveBack(FROM + address);
    }
}
