package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.gateway.protocol.rest.RestVerticle;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.TestCertificate;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.SocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the REST event loops share one port. */
@Timeout(120)
class RestEventLoopsTest {
    private static final int LOOPS = 2;
    private static final String REQUEST = "GET /api/v1/time HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

    private final GatewayContext ctx = GatewayContextTest.context();
    private final Set<Thread> servingThreads = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void setUp() {
        ctx.restEventLoops = LOOPS;
        ctx.webSocketPort = 0;
        // Every request reads the clock, which reveals the thread that serves it.
        ctx.nanoClock = () -> {
            if (isServingRest()) {
                servingThreads.add(Thread.currentThread());
            }
            return System.nanoTime();
        };
    }

    @Test
    void shouldShareAnEphemeralPort() throws IOException {
        ctx.restPort = 0;
        try (EdgeGateway gateway = EdgeGateway.launch(ctx)) {
            assertEveryLoopServes(gateway, SocketFactory.getDefault());
        }
    }

    @Test
    @Slow
    void shouldShareAFixedPortAndARenewedCertificate(@TempDir final Path first, @TempDir final Path second)
            throws Exception {
        final TestCertificate original = TestCertificate.create(first);
        final TestCertificate renewed = TestCertificate.create(second);
        ctx.restPort = FreePorts.basePort(1);
        ctx.statusPort = ctx.restPort + 1;
        ctx.tls =
                new TlsFiles(original.certFile().toString(), original.keyFile().toString());
        try (EdgeGateway gateway = EdgeGateway.launch(ctx)) {
            assertEveryLoopServes(gateway, original.trusting().getSocketFactory());

            Files.write(original.certFile(), Files.readAllBytes(renewed.certFile()));
            Files.write(original.keyFile(), Files.readAllBytes(renewed.keyFile()));

            final SocketFactory sockets = renewed.trusting().getSocketFactory();
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertEveryLoopServes(gateway, sockets));
        }
    }

    private void assertEveryLoopServes(final EdgeGateway gateway, final SocketFactory sockets) throws IOException {
        servingThreads.clear();
        for (int i = 0; i < LOOPS; i++) {
            try (Socket socket = sockets.createSocket(ctx.bindHost, gateway.restPort())) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .startsWith("HTTP/1.1 200");
            }
        }
        assertThat(servingThreads).hasSize(LOOPS);
    }

    private static boolean isServingRest() {
        final String server = RestVerticle.class.getName();
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> server.equals(frame.getClassName())));
    }
}
