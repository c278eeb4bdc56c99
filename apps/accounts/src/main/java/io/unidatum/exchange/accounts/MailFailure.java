package io.unidatum.exchange.accounts;

import jakarta.mail.MessagingException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;

/**
 * The reason why a message was not sent.
 *
 * @param answer the server's reply or the local error, on one line.
 */
record MailFailure(Kind kind, String answer) {
    /**
     * The enhanced status codes (RFC 3463, RFC 7505) for an address that does not exist. Servers also refuse the sender
     * and this host in their reply to RCPT TO, with codes such as 5.1.0, 5.1.8 and 5.7.1.
     */
    private static final Pattern NO_SUCH_ADDRESS = Pattern.compile("5\\d\\d[ -]5\\.1\\.(1|2|3|6|10)\\b");

    /** The codes for an address that cannot be verified now, and for a disabled or full mailbox. */
    private static final Pattern MAILBOX_UNAVAILABLE = Pattern.compile("\\d{3}[ -](4\\.1\\.[123]|[45]\\.2\\.[12])\\b");

    /** Whom a failure concerns. */
    enum Kind {
        /** The server says that the recipient does not exist. */
        UNKNOWN_RECIPIENT,
        /** This recipient may accept the message later. */
        UNAVAILABLE_RECIPIENT,
        /** Any other failure, which may concern every message. */
        OUTAGE
    }

    static MailFailure of(final Exception failure) {
        final String answer = causes(failure)
                .map(cause -> String.valueOf(cause.getMessage()).strip().replaceAll("\\s+", " "))
                .distinct()
                .collect(Collectors.joining("; "));
        if (isRecipientRefused(failure, NO_SUCH_ADDRESS)) {
            return new MailFailure(Kind.UNKNOWN_RECIPIENT, answer);
        }
        return new MailFailure(
                isRecipientRefused(failure, MAILBOX_UNAVAILABLE) ? Kind.UNAVAILABLE_RECIPIENT : Kind.OUTAGE, answer);
    }

    private static boolean isRecipientRefused(final Exception failure, final Pattern reply) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SMTPAddressFailedException
                        && reply.matcher(cause.getMessage()).lookingAt());
    }

    private static Stream<Throwable> causes(final Exception failure) {
        return Stream.iterate(
                failure,
                cause -> cause != null,
                cause -> cause instanceof MessagingException outer ? outer.getNextException() : cause.getCause());
    }
}
