package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.settings.Secret;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.helper.SimpleMessageListener;
import org.subethamail.smtp.server.SMTPServer;

/** Tests delivery to a local mail server that requires STARTTLS and authentication, as providers do. */
@Isolated("it replaces the trust store of the whole process")
class MailerTest {
    private static final String PASSWORD = "changeit";
    private static final String USER = "exchange@example.com";

    @TempDir
    static Path folder;

    private static SSLContext tls;
    private static SSLContext originalDefault;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private SMTPServer server;

    @BeforeAll
    static void makeCertificate() throws IOException, InterruptedException, GeneralSecurityException {
        final Path file = folder.resolve("mail.p12");
        final Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        // The password protects nothing, and stretching it would take most of the time.
                        "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                        "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                        "-J-Dkeystore.pkcs12.macIterationCount=1",
                        "-genkeypair",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD,
                        "-alias",
                        "mail",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=127.0.0.1",
                        "-ext",
                        "SAN=ip:127.0.0.1")
                .inheritIO()
                .start();
        assertThat(keytool.waitFor()).isZero();
        final KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);

        // An operator sets javax.net.ssl.trustStore instead, but the JVM reads that property only once.
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        final SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, trust.getTrustManagers(), null);
        originalDefault = SSLContext.getDefault();
        SSLContext.setDefault(trusting);
    }

    @AfterAll
    static void restoreTrustStore() {
        SSLContext.setDefault(originalDefault);
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop();
        }
    }

    @Test
    void shouldSendWithLogInUnderStartTls() throws MessagingException {
        start(true);
        mailer("exchange%40example.com:p%3Ass").send("ann@example.com", "Grüße", "Ein Schlüssel.");
        assertThat(received).hasSize(1);
        assertThat(received.get(0))
                .contains("to=ann@example.com", "From: Exchange <accounts@example.com>", "Subject: =?UTF-8?");
    }

    @Test
    void shouldSendWithLogInOverImplicitTls() throws MessagingException {
        server = server().serverSocketFactory(tls).build();
        server.start();

        final AccountsContext context = context("smtps", "exchange%40example.com:p%3Ass@", server.getPortAllocated());
        new Mailer(context).send("ann@example.com", "Hello", "x");

        assertThat(received).hasSize(1);
    }

    @Test
    void shouldNotGiveThePasswordToAServerWithoutTls() {
        start(false);
        assertThatThrownBy(() -> mailer("exchange%40example.com:p%3Ass").send("ann@example.com", "Hello", "x"))
                .isInstanceOf(MessagingException.class);
        assertThat(received).isEmpty();
    }

    @Test
    void shouldReportTheServersResponse() {
        start(true);
        assertThatThrownBy(() -> mailer("exchange%40example.com:wrong").send("ann@example.com", "Hello", "x"))
                .isInstanceOf(MessagingException.class);
        assertThatThrownBy(() -> mailer("exchange%40example.com:p%3Ass").send("nobody@example.com", "Hello", "x"))
                .isInstanceOfSatisfying(
                        MessagingException.class,
                        ex -> assertThat(MailFailure.of(ex).answer()).contains("553 <nobody@example.com>"));
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "550, 5.1.1 no such user, UNKNOWN_RECIPIENT",
        "556, 5.1.10 the domain takes no mail, UNKNOWN_RECIPIENT",
        "450, 4.1.2 Domain not found, UNAVAILABLE_RECIPIENT",
        "552, 5.2.2 mailbox full, UNAVAILABLE_RECIPIENT",
        "550, 5.1.0 Sender address rejected, OUTAGE",
        "501, 5.1.7 Bad sender address syntax, OUTAGE",
        "553, 5.1.8 Domain of sender address does not exist, OUTAGE",
        "554, 5.7.1 Relay access denied, OUTAGE",
        "530, 5.7.0 Authentication required, OUTAGE",
        "550, Sender verify failed, OUTAGE"
    })
    void shouldBlameTheRecipientOnlyForItsOwnCodes(final int code, final String text, final MailFailure.Kind kind)
            throws AddressException {
        assertThat(MailFailure.of(refused(code, text)).kind()).isEqualTo(kind);
    }

    private static MessagingException refused(final int code, final String text) throws AddressException {
        final InternetAddress to = new InternetAddress("ann@example.com");
        return new SendFailedException(
                "Invalid Addresses", new SMTPAddressFailedException(to, "RCPT TO", code, code + " " + text));
    }

    @Test
    void shouldTrustAnyCertificateOnlyOnThisMachine() {
        assertThat(List.of("localhost", "127.0.0.1", "[::1]")).allMatch(Mailer::isLoopback);
        assertThat(List.of("localhost.example.com", "127.0.0.1.example.com", "10.0.0.1", "mail"))
                .noneMatch(Mailer::isLoopback);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldGiveUpOnAServerThatHangs() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final Mailer mailer = new Mailer(context("smtp", "", silent.getLocalPort()), Duration.ofMillis(300));
            assertThatThrownBy(() -> mailer.send("ann@example.com", "Hello", "x"))
                    .isInstanceOf(MessagingException.class)
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    private Mailer mailer(final String login) {
        return new Mailer(context("smtp", login + "@", server.getPortAllocated()));
    }

    private static AccountsContext context(final String protocol, final String login, final int port) {
        final AccountsContext ctx = new AccountsContext();
        ctx.mailServer = new Secret(protocol + "://" + login + "127.0.0.1:" + port);
        ctx.mailSender = "accounts@example.com";
        return ctx;
    }

    private void start(final boolean offersTls) {
        final SMTPServer.Builder builder = server();
        if (offersTls) {
            // Require TLS, so that a plaintext message cannot pass the test.
            builder.enableTLS().requireTLS().startTlsSocketFactory(tls, false);
        }
        server = builder.build();
        server.start();
    }

    private SMTPServer.Builder server() {
        return SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, context) -> {
                    if (!user.equals(USER) || !password.equals("p:ss")) {
                        throw new LoginFailedException();
                    }
                }))
                .requireAuth()
                .simpleMessageListener(new Mailbox());
    }

    private final class Mailbox implements SimpleMessageListener {
        @Override
        public boolean accept(final String from, final String recipient) {
            return !recipient.startsWith("nobody");
        }

        @Override
        public void deliver(final String from, final String recipient, final InputStream data) throws IOException {
            received.add("to=" + recipient + "\n" + new String(data.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
