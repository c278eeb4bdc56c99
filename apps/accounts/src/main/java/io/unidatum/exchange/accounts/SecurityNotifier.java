package io.unidatum.exchange.accounts;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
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
    /** How long an undo link can also set a new password. An older e-mail must not open the account. */
    private static final Duration PASSWORD_LIFETIME = Duration.ofDays(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(SecurityNotifier.class);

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
        VerificationLinks.allowPassword(connection, token, person.email(), PASSWORD_LIFETIME);
        return mails.enqueue(
                connection,
                person.email(),
                subject,
                what + "\n\nIf this was not you, undo it. This also ends all your sessions and API keys, and you"
                        + " choose a new password:\n\n"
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
        if (mails.notifyUser(connection, person, subject, text) != null) {
            LOGGER.info("event=mail_shown text=\"{}\"", what.replace('\n', ' '));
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
}
