package io.unidatum.exchange.accounts;

import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;

/** Sends messages over SMTP. Thread safe. */
final class Mailer {
    /** What RFC 5321 has clients wait for the answer to a whole message, which servers filter before they answer. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final AccountsContext context;
    private final String timeoutMs;

    Mailer(final AccountsContext context) {
        this(context, TIMEOUT);
    }

    /** With how long the server may take for each step. */
    Mailer(final AccountsContext context, final Duration timeout) {
        this.context = context;
        timeoutMs = Long.toString(timeout.toMillis());
    }

    /** Returns once the server has taken the message over. */
    void send(final String to, final String subject, final String text) throws MessagingException {
        final URI server = URI.create(context.mailServer());
        final String protocol = server.getScheme();
        final Properties properties = new Properties();
        // Without it, the library sends over smtp, whatever other settings say.
        properties.setProperty("mail.transport.protocol.rfc822", protocol);
        final String prefix = "mail." + protocol + ".";
        properties.setProperty(prefix + "host", server.getHost());
        if (server.getPort() > 0) {
            properties.setProperty(prefix + "port", Integer.toString(server.getPort()));
        }
        final String[] login = login(server);
        properties.setProperty(prefix + "starttls.enable", "true");
        // Whoever sits in between could take the offer of TLS away, and read the password.
        properties.setProperty(prefix + "starttls.required", Boolean.toString(login.length == 2));
        properties.setProperty(prefix + "ssl.checkserveridentity", "true");
        properties.setProperty(prefix + "connectiontimeout", timeoutMs);
        properties.setProperty(prefix + "timeout", timeoutMs);
        properties.setProperty(prefix + "writetimeout", timeoutMs);
        // By then the server has the message.
        properties.setProperty(prefix + "quitwait", "false");
        final Session session = Session.getInstance(properties);
        final MimeMessage message = new MimeMessage(session);
        message.setFrom(new InternetAddress(context.mailSender));
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(to));
        message.setSubject(subject, StandardCharsets.UTF_8.name());
        message.setText(text, StandardCharsets.UTF_8.name());
        if (login.length == 2) {
            Transport.send(message, login[0], login[1]);
        } else {
            Transport.send(message);
        }
    }

    /**
     * Whether the recipient's address is wrong. Servers refuse recipients for what they have against the sender or this
     * host, too: the extended code tells (RFC 3463).
     */
    static boolean isAddressWrong(final Exception failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SMTPAddressFailedException refused
                        && refused.getMessage().matches("(?s)55[03][ -]5\\.1\\..*"));
    }

    /** All that the server answered, in one line. */
    static String answer(final Exception failure) {
        return causes(failure)
                .map(cause -> String.valueOf(cause.getMessage()).strip().replaceAll("\\s+", " "))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static Stream<Throwable> causes(final Exception failure) {
        return Stream.iterate(
                failure,
                cause -> cause != null,
                cause -> cause instanceof MessagingException outer ? outer.getNextException() : cause.getCause());
    }

    /** User and password; nothing if the server needs none. Either may have a colon, as %3A. */
    private static String[] login(final URI server) {
        return server.getRawUserInfo() == null
                ? new String[0]
                : Stream.of(server.getRawUserInfo().split(":", 2))
                        .map(part -> URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8))
                        .toArray(String[]::new);
    }
}
