package io.unidatum.exchange.gateway.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.TestCertificate;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocking an executor of handshakes has the effect of a burst of them. HTTP's is the internal pool of Vert.x. */
@Slow
class TlsHandshakeTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    private static final byte[] REQUEST =
            "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String RESPONSE = "HTTP/1.1 204 No Content\r\n\r\n";

    private static TestCertificate certificate;
    private static TlsFiles files;

    private final Vertx vertx =
            Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setInternalBlockingPoolSize(1));
    private final ThreadPoolExecutor pool =
            (ThreadPoolExecutor) ((VertxInternal) vertx).internalWorkerPool().executor();
    private final CompletableFuture<Void> endOfBurst = new CompletableFuture<>();

    @BeforeAll
    static void createCertificate(@TempDir final Path folder) throws Exception {
        certificate = TestCertificate.create(folder);
        files = new TlsFiles(
                certificate.certFile().toString(), certificate.keyFile().toString());
    }

    @AfterEach
    void tearDown() {
        endOfBurst.complete(null);
        vertx.close().await();
    }

    @Test
    void shouldServeAnOpenHttpConnectionDuringABurst() throws Exception {
        final int port = files.httpServer(vertx, new HttpServerOptions())
                .requestHandler(request -> request.response().setStatusCode(204).end())
                .listen(0, HOST)
                .await()
                .actualPort();
        try (Socket open = connect(port);
                Socket arriving = connect(port)) {
            assertThat(request(open)).isEqualTo(RESPONSE);
            beginBurst(pool);

            // A socket begins its handshake with its first write.
            final FutureTask<String> response = new FutureTask<>(() -> request(arriving));
            new Thread(response, "arriving-client").start();
            await().until(() -> response.isDone() || !pool.getQueue().isEmpty());

            assertThat(request(open)).isEqualTo(RESPONSE);
            assertThat(response).as("the new connection waits for its turn").isNotDone();
            endOfBurst.complete(null);
            assertThat(response.get()).isEqualTo(RESPONSE);
        }
    }

    @Test
    void shouldServeAProxyThatSpeaksHttp10() throws Exception {
        final int port = files.httpServer(vertx, new HttpServerOptions())
                .requestHandler(request -> request.response().setStatusCode(204).end())
                .listen(0, HOST)
                .await()
                .actualPort();

        try (Socket proxy = connect(port)) {
            proxy.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(proxy.getInputStream())
                    .asString(StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.0 204");
        }
    }

    @Test
    void shouldAcceptATcpSessionDuringABurst() throws Exception {
        final int port = files.netServer(vertx, new NetServerOptions())
                .connectHandler(socket -> socket.handler(request -> socket.write(RESPONSE)))
                .listen(0, HOST)
                .await()
                .actualPort();
        beginBurst(pool);

        try (Socket arriving = connect(port)) {
            assertThat(request(arriving)).isEqualTo(RESPONSE);
        }
    }

    @Test
    void shouldServeAnOpenTcpSessionAndTurnAwayTheExcessDuringABurstAtItsOwnPort() throws Exception {
        final ThreadPoolExecutor handshakes = HandshakeOffload.newExecutor(1);
        final int port = files.netServer(vertx, new NetServerOptions(), handshakes)
                .connectHandler(socket -> socket.handler(request -> socket.write(RESPONSE)))
                .listen(0, HOST)
                .await()
                .actualPort();
        try (Socket open = connect(port);
                Socket arriving = connect(port);
                Socket excess = connect(port)) {
            assertThat(request(open)).isEqualTo(RESPONSE);
            beginBurst(handshakes);

            final FutureTask<String> response = new FutureTask<>(() -> request(arriving));
            new Thread(response, "arriving-client").start();
            await().until(() -> response.isDone() || !handshakes.getQueue().isEmpty());

            assertThat(response).as("the new connection waits for its turn").isNotDone();
            assertThatIOException().isThrownBy(() -> request(excess)).isNotInstanceOf(SocketTimeoutException.class);
            assertThat(request(open)).isEqualTo(RESPONSE);
            endOfBurst.complete(null);
            assertThat(response.get()).isEqualTo(RESPONSE);
        }
    }

    private void beginBurst(final Executor handshakes) {
        final CompletableFuture<Void> started = new CompletableFuture<>();
        handshakes.execute(() -> {
            started.complete(null);
            endOfBurst.join();
        });
        started.join();
    }

    private static Socket connect(final int port) throws IOException {
        final Socket socket = certificate.trusting().getSocketFactory().createSocket(HOST, port);
        socket.setSoTimeout((int) READ_TIMEOUT.toMillis());
        return socket;
    }

    private static String request(final Socket socket) throws IOException {
        socket.getOutputStream().write(REQUEST);
        return new String(socket.getInputStream().readNBytes(RESPONSE.length()), StandardCharsets.US_ASCII);
    }
}
