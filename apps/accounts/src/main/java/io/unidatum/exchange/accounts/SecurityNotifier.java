package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies users of security-sensitive changes, such as a new withdrawal address or credential. If the change is
 * reversible, the e-mail contains a link that undoes it without a login. Thread safe.
 */
record SecurityNotifier(AccountsContext context, PeopleDatabase database, MailQueue mails) {
    private static final int MAX_MESSAGES = 60;
    private static final Duration LIMIT_WINDOW = Duration.ofHours(1);
    private static final Duration LIFETIME = Duration.ofDays(3);
    private static final Logger LOGGER = LoggerFactory.getLogger(SecurityNotifier.class);
    private static final String FIND_OWNER = Person.COLUMNS + """
            FROM person WHERE person_id IN (
              SELECT person_id FROM withdrawal_address WHERE stop_hash = ?
              UNION SELECT person_id FROM address_book WHERE stop_hash = ?
              UNION SELECT person_id FROM passkey WHERE stop_hash = ?
              UNION SELECT person_id FROM market_key WHERE stop_hash = ?
              UNION SELECT person_id FROM support_request LEFT JOIN link USING (person_id)
                WHERE stop_hash = ? AND (ended_at IS NULL OR link.expires_at > now()))""";
    private static final List<String> UNDO = List.of(
            "DELETE FROM withdrawal_address WHERE stop_hash = ?",
            "UPDATE address_book SET ends_at = NULL, stop_hash = NULL WHERE stop_hash = ?",
            "DELETE FROM passkey WHERE stop_hash = ?",
            // The key itself has already been revoked, together with the user's other keys.
            "UPDATE market_key SET stop_hash = NULL WHERE stop_hash = ?",
            // Invalidate the link to a new e-mail address that is not yet confirmed.
            "DELETE FROM link WHERE person_id = (SELECT person_id FROM support_request WHERE stop_hash = ?)",
            // Cancel all open requests, because an attacker may have submitted several.
            "UPDATE support_request r SET ended_at = now(), result = 'stopped by the owner', email = NULL"
                    + " FROM support_request s WHERE s.stop_hash = ? AND r.person_id = s.person_id"
                    + " AND (r.ended_at IS NULL OR r.request_id = s.request_id AND r.kind = 'email')");

    /**
     * Queues a notification with an undo link in the transaction that makes the change, so the change fails if the
     * owner cannot be notified.
     *
     * @return the e-mail text in development mode, otherwise null.
     */
    String notifyWithUndo(
            final Connection connection,
            final Person person,
            final String subject,
            final String what,
            final String token)
            throws SQLException {
        AttemptLimiter.take(connection, "warnings " + person.id(), MAX_MESSAGES, LIMIT_WINDOW);
        return mails.enqueue(
                connection,
                person.email(),
                subject,
                what + "\n\nIf this was not you, undo it. This also ends all your sessions and API keys:\n\n"
                        + context.publicUrl() + "/#stop=" + token + "\n",
                LIFETIME);
    }

    /**
     * Reports a change that no link can undo, in the transaction that makes it. Unlike {@link #notifyWithUndo}, it does
     * not fail if no e-mail can be sent: users must always be able to secure their accounts.
     */
    void inform(final Connection connection, final Person person, final String subject, final String what)
            throws SQLException {
        final String text = what + "\n\nIf this was not you, contact support and reset your password, which ends all"
                + " your sessions and API keys:\n\n" + context.publicUrl() + "/#reset-password\n";
        try {
            if (mails.enqueue(connection, person.email(), subject, text, LIFETIME) != null) {
                LOGGER.info("event=mail_shown text=\"{}\"", what.replace('\n', ' '));
            }
        } catch (final RequestRefusal ex) {
            LOGGER.warn("event=owner_not_told account={} reason=\"{}\"", person.account(), ex.getMessage());
        }
    }

    /**
     * Sanitises a label for use in e-mail. An attacker may have chosen it, and mail clients turn URLs into links.
     *
     * @return its letters, digits, spaces and hyphens, in quotation marks.
     */
    static String quote(final String label) {
        return '"' + label.replaceAll("[^\\p{L}\\p{M}\\p{N}-]+", " ").strip() + '"';
    }

    /** Returns the user to whom an undo token belongs, and throws if the token is no longer valid. */
    Person ownerOf(final String token) {
        final byte[] hash = Tokens.hash(token);
        final Person person = database.find(FIND_OWNER, Person::read, hash, hash, hash, hash, hash);
        if (person == null) {
            throw new RequestRefusal(
                    410,
                    "LINK_EXPIRED",
                    "there is nothing left to undo by this link: it has been used, the change has been made, or a"
                            + " later e-mail has a new link");
        }
        return person;
    }

    /** Reverts the change that the undo token refers to. */
    void undo(final String token) {
        database.run(connection -> {
            for (final String statement : UNDO) {
                Sql.change(connection, statement, Tokens.hash(token));
            }
            return null;
        });
        LOGGER.warn("event=warning_undone");
    }
}
