package io.unidatum.exchange.apitests.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks RFC 9110's requirements for servers over a raw socket. */
class HttpRulesTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(14);

    private static final String HEADERS = "Host: exchange\r\nX-Test-Account: 14001\r\n";
    private static final String BODY =
            "{\"symbol\":\"DEC14/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":10,"
                    + "\"time_in_force\":\"IOC\"}";

    private static EdgeGateway gateway;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
    }

    @Test
    void shouldAnswerHeadAsGetWithoutTheBody() throws IOException {
        try (Connection connection = new Connection()) {
            for (final String path : new String[] {
                "/health", "/metrics", "/api/v1/orders", "/api/v1/account/balance", "/api/v1/market/DEC14-USD/ticker"
            }) {
                connection.send("HEAD " + path + " HTTP/1.1\r\n" + HEADERS + "\r\n");
                assertThat(connection.status()).as(path).isEqualTo("HTTP/1.1 200 OK");
                connection.skipHeaders();
                // If the previous response had a body, the status line would not be read next.
                connection.send("HEAD " + path + "?x=1 HTTP/1.1\r\n" + HEADERS + "\r\n");
                assertThat(connection.status()).as(path).startsWith("HTTP/1.1 ");
                connection.skipHeaders();
            }
            connection.send("HEAD /api/v1/orders/batch HTTP/1.1\r\n" + HEADERS + "\r\n");
            assertThat(connection.status()).startsWith("HTTP/1.1 400");
        }
    }

    @Test
    void shouldAnswerHeadOverHttp2() throws IOException, InterruptedException {
        final HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
        for (int i = 0; i < 3; i++) {
            final HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.restPort() + "/health"))
                            .method("HEAD", HttpRequest.BodyPublishers.noBody())
                            .timeout(Duration.ofSeconds(30))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).isEmpty();
        }
    }

    @Test
    void shouldRespondToExpectContinue() throws IOException {
        try (Connection connection = new Connection()) {
            connection.send("POST /api/v1/orders HTTP/1.1\r\n" + HEADERS + "Expect: 100-continue\r\nContent-Length: "
                    + BODY.length() + "\r\n\r\n");
            assertThat(connection.status()).isEqualTo("HTTP/1.1 100 Continue");
            connection.skipHeaders();
            connection.send(BODY);
            assertThat(connection.status()).isEqualTo("HTTP/1.1 201 Created");
        }
    }

    private static final class Connection implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader reader;

        private Connection() throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), gateway.restPort());
            socket.setSoTimeout(30_000);
            reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        }

        private void send(final String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        }

        private String status() throws IOException {
            return reader.readLine();
        }

        private void skipHeaders() throws IOException {
            String line = reader.readLine();
            while (line != null && !line.isEmpty()) {
                line = reader.readLine();
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
