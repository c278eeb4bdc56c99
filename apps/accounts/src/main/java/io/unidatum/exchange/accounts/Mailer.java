package io.unidatum.exchange.accounts;

import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Properties;
import java.util.stream.Stream;

/** Sends messages over SMTP. Thread safe. */
final class Mailer {
    /** The RFC 5321 timeout for the reply to the message data. Servers may filter a message before replying. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final AccountsContext context;
    private final String timeoutMs;

    Mailer(final AccountsContext context) {
        this(context, TIMEOUT);
    }

    /** Creates a mailer with the given timeout for each SMTP step. */
    Mailer(final AccountsContext context, final Duration timeout) {
        this.context = context;
        timeoutMs = Long.toString(timeout.toMillis());
    }

    /** Sends a message and returns once the server has accepted it. */
    void send(final String to, final String subject, final String text) throws MessagingException {
        final URI server = URI.create(context.mailServer());
        final String protocol = server.getScheme();
        final Properties properties = new Properties();
        // Without this property, the library uses plain smtp regardless of the other settings.
        properties.setProperty("mail.transport.protocol.rfc822", protocol);
        final String prefix = "mail." + protocol + ".";
        properties.setProperty(prefix + "host", server.getHost());
        if (server.getPort() > 0) {
            properties.setProperty(prefix + "port", Integer.toString(server.getPort()));
        }
        final String[] login = login(server);
        properties.setProperty(prefix + "starttls.enable", "true");
        // Require TLS with credentials: a man in the middle could otherwise strip STARTTLS and read the password.
        properties.setProperty(prefix + "starttls.required", Boolean.toString(login.length == 2));
        // A local relay usually has a self-signed certificate, and no network lies between it and this process.
        final boolean isLocalRelay = login.length == 0 && isLoopback(server.getHost());
        properties.setProperty(prefix + "ssl.checkserveridentity", Boolean.toString(!isLocalRelay));
        if (isLocalRelay) {
            properties.setProperty(prefix + "ssl.trust", "*");
        }
        properties.setProperty(prefix + "connectiontimeout", timeoutMs);
        properties.setProperty(prefix + "timeout", timeoutMs);
        properties.setProperty(prefix + "writetimeout", timeoutMs);
        // Do not wait for the reply to QUIT: the server has already accepted the message.
        properties.setProperty(prefix + "quitwait", "false");
        final Session session = Session.getInstance(properties);
        final MimeMessage message = new MimeMessage(session);
        message.setFrom(sender());
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(to));
        message.setSubject(context.brandName + ": " + subject, StandardCharsets.UTF_8.name());
        message.setText(context.signed(text), StandardCharsets.UTF_8.name());
        if (login.length == 2) {
            Transport.send(message, login[0], login[1]);
        } else {
            Transport.send(message);
        }
    }

    private InternetAddress sender() throws MessagingException {
        final InternetAddress sender = new InternetAddress(context.mailSender);
        try {
            sender.setPersonal(context.brandName, StandardCharsets.UTF_8.name());
        } catch (final UnsupportedEncodingException ex) {
            throw new IllegalStateException(ex);
        }
        return sender;
    }

    /** Whether a host is this machine. Names are not resolved, because a forged DNS answer must not weaken TLS. */
    static boolean isLoopback(final String host) {
        return host.matches("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    }

    /** Returns the URL-decoded user and password, or an empty array if there are none. Either may contain %3A. */
    private static String[] login(final URI server) {
        return server.getRawUserInfo() == null
                ? new String[0]
                : Stream.of(server.getRawUserInfo().split(":", 2))
                        .map(part -> URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8))
                        .toArray(String[]::new);
    }
}
