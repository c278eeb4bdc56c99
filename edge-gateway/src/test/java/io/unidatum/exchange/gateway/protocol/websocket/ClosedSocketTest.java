package io.unidatum.exchange.gateway.protocol.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.CloseFrameGuard;
import io.unidatum.exchange.gateway.protocol.socket.TestChannels;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.ClientSocket;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that no data follows a WebSocket Close frame, because browsers report that as an error. */
@Timeout(30)
class ClosedSocketTest {
    private static final String HANDSHAKE = String.join(
            "\r\n",
            "GET / HTTP/1.1",
            "Host: localhost",
            "Upgrade: websocket",
            "Connection: Upgrade",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
            "",
            "");
    private static final int CLOSE = 0x88;
    /** An empty Close frame, masked as a client must send it. */
    private static final byte[] ANSWER = {(byte) CLOSE, (byte) 0x80, 0, 0, 0, 0};

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger plainEnds = new AtomicInteger();
    private volatile HttpConnection accepted;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldSendNothingAfterTheClose() throws IOException {
        assertThat(afterTheEnd(socket -> {
                    final WebSocketConnection connection =
                            new WebSocketConnection("1", "127.0.0.1", socket, ClientChannel.of(socket), null, null);
                    connection.close(WebSocketConnection.TRY_AGAIN_LATER, "SLOW_CONSUMER");
                    connection.send("{}");
                    connection.ping();
                }))
                .isEmpty();
    }

    @Test
    void shouldSendASpotApiClientNothingAfterTheClose() throws IOException {
        assertThat(afterTheEnd(socket -> {
                    final ClientSocket client = new ClientSocket(socket, text -> {}, () -> {});
                    client.close(WebSocketConnection.TRY_AGAIN_LATER, "SLOW_CONSUMER");
                    client.send("{}");
                    client.ping();
                }))
                .isEmpty();
    }

    @Test
    void shouldDiscardAWriteThatLostTheRaceWithTheCloseFrame() throws IOException {
        final Consumer<ServerWebSocket> lateWriter = socket -> {
            socket.close();
            socket.writeTextMessage("{}");
        };
        final Consumer<ServerWebSocket> guard = socket -> CloseFrameGuard.install(accepted);

        assertThat(afterTheEnd(lateWriter)).as("without the guard").isNotEmpty();
        assertThat(afterTheEnd(guard.andThen(lateWriter))).isEmpty();
    }

    /**
     * Vert.x does not call an HTTP connection's close handler after a WebSocket upgrade. The gateway therefore counts
     * connections by their Netty channels.
     */
    @Test
    void shouldNotReportAnHttpCloseForAnUpgradedConnection() throws IOException {
        afterTheEnd(ServerWebSocket::close);
        vertx.close().await();
        assertThat(plainEnds).hasValue(0);
    }

    /**
     * Connects to a server that applies the given action to each socket, and returns all bytes after the closing frame.
     */
    private byte[] afterTheEnd(final Consumer<ServerWebSocket> server) throws IOException {
        final HttpServer http = vertx.createHttpServer()
                .connectionHandler(connection -> {
                    accepted = connection;
                    TestChannels.register(((ConnectionBase) connection).channel());
                    connection.closeHandler(done -> plainEnds.incrementAndGet());
                })
                .webSocketHandler(server::accept)
                .listen(0, "127.0.0.1")
                .await();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), http.actualPort());
                DataInputStream in = new DataInputStream(client.getInputStream())) {
            client.getOutputStream().write(HANDSHAKE.getBytes(StandardCharsets.US_ASCII));
            final StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            assertThat(head).startsWith("HTTP/1.1 101");
            assertThat(in.readUnsignedByte()).isEqualTo(CLOSE);
            in.readFully(new byte[in.readUnsignedByte()]);
            client.getOutputStream().write(ANSWER);
            return in.readAllBytes();
        }
    }
}
