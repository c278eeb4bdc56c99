package io.unidatum.exchange.gateway.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.TestCertificate;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateRenewalTest {
    private static final String HOST = "127.0.0.1";

    private static TestCertificate original;
    private static TestCertificate renewed;

    private final Vertx vertx = Vertx.vertx();
    private TlsFiles files;

    @BeforeAll
    static void createCertificates(@TempDir final Path first, @TempDir final Path second) throws Exception {
        original = TestCertificate.create(first);
        renewed = TestCertificate.create(second);
    }

    @BeforeEach
    void setUp(@TempDir final Path folder) throws IOException {
        files = new TlsFiles(
                folder.resolve("tls.pem").toString(), folder.resolve("tls.key").toString());
        install(original.certFile(), original.keyFile());
    }

    @AfterEach
    void tearDown() {
        vertx.close().await();
    }

    @Test
    @Slow
    void shouldServeARenewedCertificateAndKeepOpenSessions() throws Exception {
        final int tcpPort = files.netServer(vertx, new NetServerOptions())
                .connectHandler(socket -> socket.handler(socket::write))
                .listen(0, HOST)
                .await()
                .actualPort();
        final int httpPort = files.httpServer(vertx, new HttpServerOptions())
                .requestHandler(request -> request.response().end())
                .listen(0, HOST)
                .await()
                .actualPort();
        final HttpClient client =
                HttpClient.newBuilder().sslContext(renewed.trusting()).build();
        final HttpRequest request = HttpRequest.newBuilder(URI.create("https://localhost:" + httpPort))
                .build();

        try (Socket session = original.trusting().getSocketFactory().createSocket(HOST, tcpPort)) {
            assertEchoes(session);

            install(renewed.certFile(), renewed.keyFile());

            await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
                try (Socket next = renewed.trusting().getSocketFactory().createSocket(HOST, tcpPort)) {
                    assertEchoes(next);
                }
                assertThat(client.send(request, HttpResponse.BodyHandlers.discarding())
                                .version())
                        .isEqualTo(HttpClient.Version.HTTP_2);
            });
            assertEchoes(session);
        }
    }

    @Test
    void shouldLoadOnlyACompletePairAndOnlyOnce() throws IOException {
        final List<ServerSSLOptions> updates = new ArrayList<>();
        final CertificateRenewal renewal = new CertificateRenewal(
                vertx, files, new ServerSSLOptions(), options -> Future.succeededFuture(updates.add(options)));

        install(renewed.certFile(), original.keyFile());
        assertThatThrownBy(() -> renewal.check().await()).hasMessageContaining("does not belong");
        Files.writeString(Path.of(files.keyFile()), "-----BEGIN PRIVATE KEY-----\n");
        assertThatThrownBy(() -> renewal.check().await()).hasMessageContaining("END PRIVATE KEY");
        assertThat(updates).isEmpty();

        install(renewed.certFile(), renewed.keyFile());
        renewal.check().await();
        renewal.check().await();
        assertThat(updates).hasSize(1);
    }

    @Test
    void shouldBeginNoCheckOnceClosed() {
        final List<ServerSSLOptions> updates = new ArrayList<>();
        final CertificateRenewal renewal = new CertificateRenewal(
                vertx, files, new ServerSSLOptions(), options -> Future.succeededFuture(updates.add(options)));
        Future.<Void>future(renewal::close).await();

        renewal.checkUnlessBusy();

        // Closing again waits for any check that has begun.
        Future.<Void>future(renewal::close).await();
        assertThat(updates).isEmpty();
    }

    private void install(final Path certificate, final Path key) throws IOException {
        Files.write(Path.of(files.certFile()), Files.readAllBytes(certificate));
        Files.write(Path.of(files.keyFile()), Files.readAllBytes(key));
    }

    private static void assertEchoes(final Socket socket) throws IOException {
        socket.getOutputStream().write(7);
        assertThat(socket.getInputStream().read()).isEqualTo(7);
    }
}
