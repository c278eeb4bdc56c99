package io.unidatum.exchange.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.runtime.OperatorChecks.Decision;
import io.unidatum.exchange.runtime.OperatorChecks.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks against a local fake of the operator's screening program. */
class OperatorChecksTest {
    private static final String SECRET = "a secret of the operator's";

    private HttpServer program;
    private volatile String answer;
    private volatile int status = 200;
    private volatile String question;
    private volatile String signed;
    private volatile String signature;

    @BeforeEach
    void launch() throws IOException {
        program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        program.createContext("/check", exchange -> {
            question = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            signed = exchange.getRequestHeaders().getFirst("X-Timestamp") + "\n" + question;
            signature = exchange.getRequestHeaders().getFirst("X-Signature");
            final byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        program.start();
    }

    @AfterEach
    void stop() {
        program.stop(0);
    }

    @Test
    void shouldSignItsRequests() throws Exception {
        answer = "{\"decision\":\"accept\"}";
        assertThat(submit(program.getAddress().getPort())).isEqualTo(new Response(Decision.ACCEPTED, ""));
        assertThat(question).isEqualTo("{\"check\":\"customer\"}");
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        assertThat(signature).isEqualTo(HexFormat.of().formatHex(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | {\"decision\":\"refuse\",\"reason\":\"on a list\"} | REFUSED | on a list",
                "200 | {\"decision\":\"refuse\",\"reason\":\"línea\"} | REFUSED | línea",
                "200 | {\"decision\":\"wait\",\"reason\":\"asked a colleague\"} | WAITING | asked a colleague",
                "200 | {\"decision\":\"ACCEPT\"} | WAITING | the operator's checks did not answer",
                "200 | accept | WAITING | the operator's checks did not answer",
                "500 | {\"decision\":\"accept\"} | WAITING | the operator's checks did not answer",
                "302 | {\"decision\":\"accept\"} | WAITING | the operator's checks did not answer"
            })
    void shouldAcceptOnlyAnExplicitAcceptance(
            final int code, final String body, final Decision decision, final String reason) {
        status = code;
        answer = body;
        assertThat(submit(program.getAddress().getPort())).isEqualTo(new Response(decision, reason));
    }

    @Test
    void shouldWaitForTheOperatorWhenTheResponseIsMissingOrEndless() throws IOException {
        final Response waiting = new Response(Decision.WAITING, "the operator's checks did not answer");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(submit(silent.getLocalPort(), Duration.ofMillis(700))).isEqualTo(waiting);
        }
        answer = "{\"decision\":\"accept\",\"reason\":\"" + "a".repeat(20_000) + "\"}";
        assertThat(submit(program.getAddress().getPort())).isEqualTo(waiting);
    }

    private static Response submit(final int port) {
        return submit(port, Duration.ofSeconds(30));
    }

    private static Response submit(final int port, final Duration timeout) {
        return new OperatorChecks(URI.create("http://127.0.0.1:" + port + "/check"), SECRET, timeout)
                .submit(Map.of("check", "customer"))
                .join();
    }
}
