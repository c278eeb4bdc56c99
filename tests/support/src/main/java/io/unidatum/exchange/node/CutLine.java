package io.unidatum.exchange.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP proxy to a local server. Cutting it closes existing connections and makes new ones fail. */
public final class CutLine implements AutoCloseable {
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ServerSocket server;
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private volatile int target;
    private volatile boolean isSilent;
    private volatile boolean isCut;

    public CutLine(final int target) throws IOException {
        this.target = target;
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    public static CutLine toDatabase(final String jdbcUrl) throws IOException {
        return new CutLine(URI.create(jdbcUrl.substring("jdbc:".length())).getPort());
    }

    /** Rewrites a URL of the server to go through this proxy. */
    public String reroute(final String url) {
        return url.replace(":" + target + "/", ":" + port() + "/");
    }

    public int port() {
        return server.getLocalPort();
    }

    public void cut() {
        isCut = true;
        sockets.forEach(CutLine::close);
    }

    /** Acts like a host that has lost power: no connection is closed, and none ever carries data again. */
    public void silence() {
        isSilent = true;
        silenced.addAll(sockets);
    }

    /** Sends new connections to another port. */
    public void redirect(final int port) {
        target = port;
        mend();
    }

    public void mend() {
        isSilent = false;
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
                if (isSilent) {
                    sockets.add(client);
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
        try {
            final InputStream in = from.getInputStream();
            final byte[] bytes = new byte[8_192];
            for (int length = in.read(bytes); length >= 0 && !silenced.contains(from); length = in.read(bytes)) {
                to.getOutputStream().write(bytes, 0, length);
            }
        } catch (final IOException ex) {
            // One side has disconnected; the other is closed below.
        }
        if (!silenced.contains(from)) {
            sockets.remove(from);
            close(from);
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
