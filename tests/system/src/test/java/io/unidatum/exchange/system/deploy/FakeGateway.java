package io.unidatum.exchange.system.deploy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.runtime.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Stands in for a gateway behind HAProxy. One port serves all session protocols: it responds to the request that
 * opens a session as to a WebSocket upgrade, and to every later line with its name.
 */
final class FakeGateway implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Holds HAProxy's 20 checks a second while this JVM pauses. Older kernels allow no more. */
    private static final int BACKLOG = 128;

    final String name;
    volatile boolean isHealthy = true;
    volatile boolean isFull;

    private final HttpServer rest = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    private final ServerSocket sessions = new ServerSocket(0, BACKLOG, LOOPBACK);
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Thread acceptor;
    private volatile boolean isSilent;

    FakeGateway(final String name) throws IOException {
        this.name = name;
        rest.createContext("/", this::respond);
        rest.start();
        acceptor = Daemons.start(name, this::accept);
    }

    int restPort() {
        return rest.getAddress().getPort();
    }

    int sessionPort() {
        return sessions.getLocalPort();
    }

    /** Makes the session port ignore new connections, as a host without power does, by filling its accept queue. */
    void fallSilent() throws IOException, InterruptedException {
        isSilent = true;
        connectToSelf();
        acceptor.join();
        // Linux queues one connection more than the backlog.
        for (int i = 0; i <= BACKLOG; i++) {
            connectToSelf();
        }
    }

    private void connectToSelf() throws IOException {
        final SocketChannel channel = SocketChannel.open();
        sockets.add(channel.socket());
        channel.configureBlocking(false);
        channel.connect(sessions.getLocalSocketAddress());
    }

    private void respond(final HttpExchange exchange) throws IOException {
        final boolean isCheck = exchange.getRequestURI().getPath().equals("/health");
        exchange.sendResponseHeaders(isCheck && !isHealthy ? 503 : 200, -1);
        exchange.close();
    }

    private void accept() {
        try {
            while (!isSilent) {
                final Socket socket = sessions.accept();
                sockets.add(socket);
                Daemons.start(name + "-session", () -> serve(socket));
            }
        } catch (final IOException ex) {
            // The gateway was closed.
        }
    }

    private void serve(final Socket socket) {
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))) {
            boolean isOpen = false;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (isOpen || line.isEmpty()) {
                    final String response = isOpen ? name + "\n" : handshake();
                    socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                    isOpen = true;
                }
            }
        } catch (final IOException ex) {
            // HAProxy resets connections that it no longer needs.
        }
    }

    private String handshake() {
        return isFull
                ? "HTTP/1.1 503 Full\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
                : "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: test\r\n\r\n";
    }

    @Override
    public void close() throws IOException {
        rest.stop(0);
        sessions.close();
        for (final Socket socket : sockets) {
            socket.close();
        }
    }
}
