package io.unidatum.exchange.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the server by hand. It answers no repeated request, so a call that repeats one times out. */
@Timeout(120)
class SentOnceTest {
    private static final int LIMIT = 1_000;

    private final BoundedHttpClient client = new BoundedHttpClient(Duration.ofSeconds(20), LIMIT);
    private ServerSocket server;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        server.setSoTimeout(20_000);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 307, 401, 408, 421, 503})
    void shouldReturnAResponseThatInvitesARepetition(final int status) throws IOException {
        final CompletableFuture<HttpReply<String>> call = client.sendAsync(payment());
        try (Socket connection = server.accept()) {
            respond(connection, status + " Again\r\nRetry-After: 0\r\nLocation: /again\r\nContent-Length: 0");

            assertThat(call.join().statusCode()).isEqualTo(status);
            assertThat(call.join().header("Retry-After")).hasValue("0");
        }
    }

    @Test
    void shouldLeaveARequestInDoubtIfAPooledConnectionEndsAfterIt() throws IOException {
        final CompletableFuture<?> second;
        try (Socket connection = pooledConnection()) {
            second = client.sendAsync(payment());
            receive(connection);
        }

        assertThatThrownBy(second::join).cause().isExactlyInstanceOf(IOException.class);
    }

    @Test
    void shouldNotUseAConnectionThatTheServerHasClosed() throws IOException {
        pooledConnection().close();

        pooledConnection().close();
    }

    @Test
    void shouldKnowThatAStoppedServerHasSeenNothing() throws IOException {
        pooledConnection().close();
        server.close();

        assertThatThrownBy(() -> client.send(payment()))
                .isInstanceOf(ConnectException.class)
                .hasMessage("Connection refused")
                .matches(BoundedHttpClient::isRefusal);
    }

    @Test
    void shouldNotBufferAnEndlessChunkHeader() throws IOException {
        final CompletableFuture<?> call = client.sendAsync(payment());
        try (Socket connection = server.accept()) {
            respond(connection, "200 OK\r\nTransfer-Encoding: chunked");
            connection.getOutputStream().write("1;".getBytes(StandardCharsets.US_ASCII));

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            connection.getOutputStream().write(new byte[64 * 1024]);
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(call::join).cause().isInstanceOf(ResponseTooLargeException.class);
        }
    }

    @Test
    void shouldNotQuoteAnInvalidUrl() {
        assertThatThrownBy(() -> client.send(HttpCall.get("http://127.0.0.1:secret/secret")))
                .isInstanceOf(ConnectException.class)
                .hasMessage("invalid URL or header")
                .hasNoCause();
    }

    private HttpCall payment() {
        return HttpCall.postJson("http://127.0.0.1:" + server.getLocalPort() + "/pay", "{}");
    }

    /** Serves one call on a new connection, which the client then keeps. */
    private Socket pooledConnection() throws IOException {
        final CompletableFuture<HttpReply<String>> call = client.sendAsync(payment());
        final Socket connection = server.accept();
        respond(connection, "200 OK\r\nContent-Length: 0");
        assertThat(call.join().statusCode()).isEqualTo(200);
        return connection;
    }

    private static void respond(final Socket connection, final String head) throws IOException {
        receive(connection);
        connection.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static void receive(final Socket connection) throws IOException {
        final InputStream request = connection.getInputStream();
        for (int next = request.read(); next != '}'; next = request.read()) {
            assertThat(next).isNotNegative();
        }
    }
}
