package io.unidatum.exchange.gateway.protocol.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SocketsTest {
    /** Several times the size of a connection's first read, but less than the kernel buffers. */
    private static final int BURST_BYTES = 16 * 1024;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldRunQueuedTasksBetweenTwoReadsOfASocketThatIsReadInTurns() throws Exception {
        final CompletableFuture<Void> sent = new CompletableFuture<>();
        final CompletableFuture<Integer> readsBeforeTask = new CompletableFuture<>();
        final AtomicInteger reads = new AtomicInteger();
        final NetServer server = vertx.createNetServer().connectHandler(socket -> {
            Sockets.readInTurns(socket);
            socket.handler(bytes -> {
                reads.incrementAndGet();
                sent.join();
                vertx.runOnContext(turn -> readsBeforeTask.complete(reads.get()));
            });
        });
        final InetAddress host = InetAddress.getLoopbackAddress();
        final int port = server.listen(0, host.getHostAddress()).await().actualPort();

        try (Socket client = new Socket(host, port)) {
            client.getOutputStream().write(new byte[BURST_BYTES]);
            sent.complete(null);

            assertThat(readsBeforeTask.get(1, TimeUnit.MINUTES)).isEqualTo(1);
        }
    }
}
