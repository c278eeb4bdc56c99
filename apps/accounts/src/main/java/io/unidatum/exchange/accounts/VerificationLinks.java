package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/**
 * Issues the e-mail verification links for sign-up, password reset and change of address. A password can only be set
 * through such a link, which proves control of the mailbox. Thread safe.
 */
record VerificationLinks(AccountsContext context, PeopleDatabase database, AttemptLimiter attempts, MailQueue mails) {
    private static final Duration LIFETIME = Duration.ofHours(2);
    private static final Duration EMAIL_CHANGE_LIFETIME = Duration.ofDays(7);
    private static final int MAX_PER_RECIPIENT = 5;
    private static final int MAX_PER_CLIENT = 20;
    private static final Duration LIMIT_WINDOW = Duration.ofHours(1);
    private static final String FROM = "mail-from ";
    /**
     * Selects a valid link. A database restore invalidates change-of-address links, because the owner may have
     * cancelled the change after the backup.
     */
    private static final String FIND_VALID = """
        SELECT email, person_id FROM link WHERE token_hash = ? AND expires_at > now() AND (person_id IS NULL OR EXISTS (
          SELECT FROM support_request r WHERE r.person_id = link.person_id AND kind = 'email'
            AND told_in = this_database()))
        """;

    /** A verified e-mail address. {@code person} is the user whose address it replaces, or 0 if it replaces none. */
    record Link(String email, long person) {}

    /**
     * Sends a sign-up or password reset link, without revealing whether the address is registered. Returns the e-mail
     * text in development mode, otherwise null.
     */
    String invite(final String email, final String address, final boolean isReset) {
        attempts.take(FROM + address, MAX_PER_CLIENT, LIMIT_WINDOW);
        attempts.take("mail-to " + EmailAddresses.keyOf(email), MAX_PER_RECIPIENT, LIMIT_WINDOW);
        final String token = Tokens.random();
        return database.run(connection -> {
            final Person known = Person.find(connection, email);
            final boolean isKnown = known != null;
            if (!isKnown && (isReset || !context.signUpOpen)) {
                return null;
            }
            // Different addresses can share a key, so a user's link goes only to the address that the user verified.
            final String to = isKnown ? EmailAddresses.check(known.email()) : email;
            allowPassword(connection, token, to, LIFETIME);
            final String text = (isKnown
                            ? "Choose a new password. This ends all your sessions and API keys"
                            : "Choose a password and open your new account")
                    + ":\n\n" + context.publicUrl() + "/#choose-password=" + token + "\n\nThe link works for "
                    + LIFETIME.toHours() + " hours. If you did not ask for it, ignore this e-mail.\n";
            return mails.enqueue(connection, to, isKnown ? "Reset your password" : "Open your account", text, LIFETIME);
        });
    }

    /** Lets the holder of a token choose the password for an address. */
    static void allowPassword(final Connection connection, final String token, final String email, final Duration life)
            throws SQLException {
        Sql.change(connection, "DELETE FROM link WHERE expires_at < now()");
        Sql.change(
                connection,
                "INSERT INTO link (token_hash, email, email_key, expires_at) VALUES (?, ?, ?, ?)",
                Tokens.hash(token),
                email,
                EmailAddresses.keyOf(email),
                Instant.now().plus(life));
    }

    /** Sends a link to the user's new address. The old address and password remain valid until the link is used. */
    String move(final Person person, final String email) {
        final String token = Tokens.random();
        return database.run(connection -> {
            SupportRequests.requireFree(connection, email);
            Sql.change(
                    connection,
                    "INSERT INTO link (token_hash, email, email_key, expires_at, person_id) VALUES (?, ?, ?, ?, ?)",
                    Tokens.hash(token),
                    email,
                    EmailAddresses.keyOf(email),
                    Instant.now().plus(EMAIL_CHANGE_LIFETIME),
                    person.id());
            return mails.enqueue(
                    connection,
                    email,
                    "Confirm your new e-mail address",
                    "Choose a password to use this address for your account. This ends all your"
                            + " sessions and API keys:\n\n" + context.publicUrl() + "/#choose-password=" + token
                            + "\n\nThe link works for " + EMAIL_CHANGE_LIFETIME.toDays() + " days.\n",
                    EMAIL_CHANGE_LIFETIME);
        });
    }

    /** Looks up a link by its token, and throws if it has been used or has expired. */
    Link find(final String token) {
        final Link link =
                database.find(FIND_VALID, row -> new Link(row.getString(1), row.getLong(2)), Tokens.hash(token));
        if (link == null) {
            throw new RequestRefusal(
                    410, "LINK_EXPIRED", "this link has been used or has expired: ask for another one");
        }
        return link;
    }

    /**
     * Invalidates all links for the address once a password has been set, and refunds the client's attempt. It also
     * cancels any change of address requested from a session, because that session may have been an attacker's.
     */
    void consume(final Person person, final String email, final String address) {
        database.run(connection -> {
            Sql.change(
                    connection,
                    "UPDATE support_request SET ended_at = now(), result = 'the password was replaced', email = NULL"
                            + " WHERE person_id = ? AND kind = 'email' AND asked_by = 'owner' AND ended_at IS NULL",
                    person.id());
            return Sql.change(
                    connection,
                    "DELETE FROM link WHERE email_key = ? OR email = ? OR person_id = ?",
                    EmailAddresses.keyOf(email),
                    email,
                    person.id());
        });
        attempts.refund(FROM + address);
    }
}
