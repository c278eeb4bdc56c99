package io.unidatum.exchange.runtime.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.common.Attributes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests tracing against an OTLP receiver that records its requests. */
class TracingTest {
    private static final long HIGH = 0x0102_0304_0506_0708L;
    private static final long LOW = 40;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer receiver;
    private URI endpoint;

    @BeforeEach
    void receive() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/v1/traces", exchange -> {
            // Latin-1 maps each byte to one character.
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        receiver.start();
        endpoint = URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/v1/traces");
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
    }

    @Test
    void shouldJoinTheStepsOfAllProcessesByTheRequestId() {
        final TraceSettings settings = new TraceSettings(endpoint, 10, 100);
        try (Tracing gateway = Tracing.launch("gateway", settings);
                Tracing ledger = Tracing.launch("ledger-adapter", settings)) {
            gateway.recordSpan(HIGH, LOW, step("POST /api/v1/orders", true));
            ledger.recordSpan(HIGH, LOW, step("PostgreSQL", false));
            ledger.recordSpan(HIGH, LOW + 1, step("not chosen", false));
        }

        final String traceId =
                new String(ByteBuffer.allocate(16).putLong(HIGH).putLong(LOW).array(), StandardCharsets.ISO_8859_1);
        await().untilAsserted(() -> assertThat(received).hasSize(2));
        assertThat(received)
                .allMatch(body -> body.contains(traceId))
                .anyMatch(body -> body.contains("exchange-gateway") && body.contains("POST /api/v1/orders"))
                .anyMatch(body -> body.contains("exchange-ledger-adapter") && body.contains("PostgreSQL"))
                .noneMatch(body -> body.contains("not chosen"));
    }

    @Test
    void shouldLimitTheSpansPerSecond() {
        try (Tracing tracing = Tracing.launch("gateway", new TraceSettings(endpoint, 1, 3))) {
            for (int i = 0; i < 10; i++) {
                tracing.recordSpan(HIGH, LOW + i, step("step" + i, true));
            }
        }

        await().until(() -> !received.isEmpty());
        assertThat(String.join("", received)).contains("step0", "step2").doesNotContain("step9");
    }

    @Test
    void shouldTraceNothingWithoutAnEndpoint() {
        assertThat(Tracing.launch("gateway", TraceSettings.OFF).isTraced(HIGH, LOW))
                .isFalse();
    }

    private static TraceStep step(final String name, final boolean isRoot) {
        final long nowNs = System.nanoTime();
        return new TraceStep(name, isRoot, nowNs - 1_000_000, nowNs, Attributes.empty());
    }
}
