package io.unidatum.exchange.cli.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conclusions of {@code status} on hosts. The installers depend on the words of its last line. */
class StatusVerdictTest {
    private final StatusLines lines = new StatusLines();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LEADER   | 200 | UP       | true  | healthy
            LEADER   | 200 | DEGRADED | false | not healthy, but all its processes are serving
            LEADER   | 503 | DOWN     | false | not healthy
            FOLLOWER | 200 | UP       | false | not healthy
            """)
    void shouldSayWhetherAllProcessesAreServing(
            final String role, final int code, final String status, final boolean isHealthy, final String verdict)
            throws IOException {
        add("node-0", 200, "{\"component\":\"node\",\"status\":\"UP\",\"role\":\"" + role + "\"}");
        add("ledger", code, "{\"component\":\"ledger-adapter\",\"status\":\"" + status + "\"}");
        final StringWriter output = new StringWriter();

        assertThat(lines.print(new PrintWriter(output))).isEqualTo(isHealthy);
        assertThat(output.toString().strip()).endsWith("The exchange is " + verdict + ".");
    }

    @Test
    void shouldSayWhyAGatewayIsDegraded() throws IOException {
        add("gateway", 200, """
                {"status": "degraded", "components": {
                  "cluster": {"status": "UP", "members": []},
                  "gateway": {"status": "UP"},
                  "market_data": {"status": "DOWN", "problem": "the feed is silent"},
                  "ledger": {"status": "UP"},
                  "postgres": {"status": "UP"},
                  "redis": {"status": "UP"},
                  "decoin": {"status": "UP"}}}
                """);
        final StringWriter output = new StringWriter();

        assertThat(lines.print(new PrintWriter(output))).isFalse();
        assertThat(output.toString()).contains("degraded  market-data is DOWN (the feed is silent)");
    }

    @Test
    void shouldAlignTheColumnsAfterALongName() throws IOException {
        add("ledger", 200, "{\"status\":\"UP\"}");
        add("a-process-with-a-long-name", 200, "{\"status\":\"UP\"}");
        final StringWriter output = new StringWriter();

        lines.print(new PrintWriter(output));

        final int column = output.toString().indexOf("STATUS");
        assertThat(output.toString().lines().skip(1).limit(2)).allMatch(line -> line.startsWith("UP", column));
    }

    private void add(final String name, final int code, final String health) throws IOException {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/health", request -> {
            final byte[] body = health.getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(code, body.length);
            request.getResponseBody().write(body);
            request.close();
        });
        server.start();
        try {
            lines.add(name, "127.0.0.1:" + server.getAddress().getPort());
        } finally {
            server.stop(0);
        }
    }
}
