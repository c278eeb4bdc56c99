package io.unidatum.exchange.node.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PostgresRelayTest {
    private final BlockingQueue<Long> held = new LinkedBlockingQueue<>();
    private final Semaphore logCopied = new Semaphore(0);

    @Test
    void shouldDelayTheServersDataUntilTheLogHasBeenCopiedThatFar() throws Exception {
        final int port = FreePorts.basePort(1);
        final String dead = "127.0.0.1:" + (port + 1);
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PostgresRelay relay =
                        new PostgresRelay(List.of(dead, "127.0.0.1:" + listener.getLocalPort()), port, momentNs -> {
                            held.add(momentNs);
                            logCopied.acquire();
                        });
                Socket replica = new Socket(InetAddress.getLoopbackAddress(), port)) {
            final long sentNs;
            try (Socket server = listener.accept()) {
                replica.getOutputStream().write('?');
                assertThat(server.getInputStream().read()).isEqualTo('?');
                sentNs = System.nanoTime();
                server.getOutputStream().write('!');
            }

            assertThat(held.take() - sentNs).isPositive();
            assertThat(replica.getInputStream().available()).isZero();
            logCopied.release();

            assertThat(replica.getInputStream().readAllBytes()).containsExactly('!');
            final long sinceSentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNs);
            assertThat(relay.lagMs()).as("without a replica that stays").isGreaterThanOrEqualTo(sinceSentMs);
        }
    }

    @Test
    void shouldSkipAServerThatClosedTheLastConnectionWithoutResponding() throws Exception {
        final int port = FreePorts.basePort(1);
        try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PostgresRelay relay = new PostgresRelay(
                        List.of("127.0.0.1:" + first.getLocalPort(), "127.0.0.1:" + second.getLocalPort()),
                        port,
                        momentNs -> {})) {
            assertRelayedFrom(first, port, new byte[] {'1'});
            assertRelayedFrom(first, port, new byte[0]);
            assertRelayedFrom(second, port, new byte[] {'2'});
            assertRelayedFrom(first, port, new byte[] {'3'});
            assertThat(relay.hasReplica()).isTrue();
        }
    }

    private static void assertRelayedFrom(final ServerSocket listener, final int port, final byte[] response)
            throws IOException {
        // The test's timeout cannot interrupt accept().
        listener.setSoTimeout(20_000);
        try (Socket replica = new Socket(InetAddress.getLoopbackAddress(), port)) {
            try (Socket server = listener.accept()) {
                server.getOutputStream().write(response);
            }
            assertThat(replica.getInputStream().readAllBytes()).isEqualTo(response);
        }
    }
}
