package io.unidatum.exchange.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP proxy to a local server. Cutting it closes existing connections and makes new ones fail. */
final class CutLine implements AutoCloseable {
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ServerSocket server;
    private final int target;
    private volatile boolean isCut;

    CutLine(final int target) throws IOException {
        this.target = target;
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    static CutLine toDatabase(final String jdbcUrl) throws IOException {
        return new CutLine(URI.create(jdbcUrl.substring("jdbc:".length())).getPort());
    }

    /** Rewrites a URL of the server to go through this proxy. */
    String reroute(final String url) {
        return url.replace(":" + target + "/", ":" + port() + "/");
    }

    int port() {
        return server.getLocalPort();
    }

    void cut() {
        isCut = true;
        sockets.forEach(CutLine::close);
    }

    void mend() {
        isCut = false;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                final Socket client = server.accept();
                if (isCut) {
                    client.close();
                    continue;
                }
                final Socket there = new Socket(InetAddress.getLoopbackAddress(), target);
                client.setTcpNoDelay(true);
                there.setTcpNoDelay(true);
                sockets.add(client);
                sockets.add(there);
                if (isCut) {
                    // The proxy was cut while this connection was being established.
                    client.close();
                }
                start(() -> copy(client, there));
                start(() -> copy(there, client));
            } catch (final IOException ex) {
                // The proxy or the target server has closed.
            }
        }
    }

    private void copy(final Socket from, final Socket to) {
        try (InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            in.transferTo(out);
        } catch (final IOException ex) {
            // One side has disconnected; the other is closed below.
        } finally {
            sockets.remove(from);
            close(to);
        }
    }

    private static void start(final Runnable task) {
        final Thread thread = new Thread(task, "cut-line");
        thread.setDaemon(true);
        thread.start();
    }

    private static void close(final Socket socket) {
        try {
            socket.close();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close() {
        cut();
        try {
            server.close();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
