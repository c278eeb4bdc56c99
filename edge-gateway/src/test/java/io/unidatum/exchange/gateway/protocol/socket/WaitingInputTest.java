package io.unidatum.exchange.gateway.protocol.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.testing.Slow;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what becomes of the messages that wait in a real socket while the gateway does not read it. */
@Timeout(60)
class WaitingInputTest {
    private static final String HANDSHAKE = "GET / HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n"
            + "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
    private static final int TEXT = 0x81;
    private static final int PING = 0x89;
    private static final int PONG = 0x8A;
    private static final long STALL_MS = 1_200;
    private static final int BUFFER_BYTES = 16 * 1024;

    /** Far more than the buffers of both ends hold. */
    private static final int BACKLOG = 4_000;

    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private final Queue<Long> ages = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<ClientWebSocket> accepted = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile long lastTimeMs;
    private Socket client;
    private DataInputStream in;

    @BeforeEach
    void connect() throws IOException {
        final ClientChannels channels = new ClientChannels(new ConnectionLimits(), id -> id, new Metrics("test"));
        final SocketQuota quota = channels.quota("websocket", 10);
        channels.watch(loop);
        final HttpServer server = vertx.createHttpServer(
                        new HttpServerOptions().setHttp2ClearTextEnabled(false).setReceiveBufferSize(BUFFER_BYTES))
                .connectionHandler(connection -> channels.admit(connection, quota, false))
                .webSocketHandler(socket -> {
                    final ClientWebSocket own = new ClientWebSocket(socket, ClientChannel.of(socket));
                    socket.closeHandler(done -> {
                        own.readRemainingCancels();
                        closed.complete(null);
                    });
                    own.listen((text, notBeforeMs) -> {
                        own.onActivity();
                        lastTimeMs = notBeforeMs;
                        ages.add(System.currentTimeMillis() - notBeforeMs);
                    });
                    accepted.complete(own);
                })
                .listen(0, "127.0.0.1")
                .await();
        client = new Socket(InetAddress.getLoopbackAddress(), server.actualPort());
        client.setTcpNoDelay(true);
        client.setSendBufferSize(BUFFER_BYTES);
        in = new DataInputStream(client.getInputStream());
        client.getOutputStream().write(HANDSHAKE.getBytes(StandardCharsets.US_ASCII));
        final StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        accepted.join();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        vertx.close().await();
    }

    @Test
    @Slow
    void shouldBackdateTheInputBehindAFullWindowUntilThePong() throws IOException {
        final Runnable resume = blockLoop(() -> {});
        final CompletableFuture<Void> sent =
                CompletableFuture.runAsync(() -> send(BACKLOG), task -> new Thread(task).start());
        final long fromMs = System.currentTimeMillis();
        await().until(() -> System.currentTimeMillis() > fromMs + STALL_MS);
        assertThat(sent).isNotDone();
        resume.run();
        await().until(() -> ages.size() == BACKLOG);
        assertThat(ages).allMatch(ageMs -> ageMs >= STALL_MS);

        assertThat(in.readUnsignedByte()).isEqualTo(PING);
        write(PONG, in.readNBytes(in.readUnsignedByte()), 1);
        send(1);
        await().until(() -> ages.size() > BACKLOG);
        assertThat(lastTimeMs).isGreaterThan(fromMs + STALL_MS / 2);
    }

    @Test
    void shouldReadAClosedSocketToItsEndAlthoughAWriteFailsFirst() throws IOException {
        final Runnable resume = blockLoop(() -> accepted.join().send("heartbeat"));
        send(50);
        reset();
        resume.run();

        closed.join();
        assertThat(ages).hasSize(50);
    }

    @Test
    void shouldReadASuspendedSocketWhenItsClientHasGone() throws IOException {
        final Runnable resume = blockLoop(() -> accepted.join().suspendReading());
        send(5);
        reset();
        resume.run();

        closed.join();
        await().untilAsserted(() -> assertThat(ages).hasSize(5));
    }

    @Test
    void shouldReadASuspendedSocketWhenTheGatewayClosesIt() {
        blockLoop(() -> accepted.join().suspendReading()).run();
        final Runnable resume =
                blockLoop(() -> accepted.join().close(ClientWebSocket.TRY_AGAIN_LATER, "SLOW_CONSUMER"));
        send(50);
        resume.run();

        await().untilAsserted(() -> assertThat(ages).hasSize(50));
    }

    /** Returns the action that lets the loop go on. The loop then runs the given one before it reads. */
    private Runnable blockLoop(final Runnable first) {
        final CompletableFuture<Void> blocked = new CompletableFuture<>();
        final CompletableFuture<Void> resumed = new CompletableFuture<>();
        loop.runOnContext(done -> {
            blocked.complete(null);
            resumed.join();
            first.run();
        });
        blocked.join();
        return () -> resumed.complete(null);
    }

    private void reset() throws IOException {
        client.setSoLinger(true, 0);
        client.close();
    }

    private void send(final int messages) {
        write(TEXT, "x".repeat(100).getBytes(StandardCharsets.US_ASCII), messages);
    }

    /** Writes copies of a short frame at once, with a mask of zeros. */
    private void write(final int opcode, final byte[] payload, final int copies) {
        final ByteBuffer frames = ByteBuffer.allocate(copies * (2 + Integer.BYTES + payload.length));
        while (frames.hasRemaining()) {
            frames.put((byte) opcode)
                    .put((byte) (0x80 | payload.length))
                    .putInt(0)
                    .put(payload);
        }
        try {
            client.getOutputStream().write(frames.array());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
