package io.unidatum.exchange.drills.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * A port that neither accepts nor refuses connections, like a host without power. It listens but never accepts, and its
 * backlog is kept full.
 */
public final class SilentPort implements AutoCloseable {
    private static final int ENOUGH = 64;
    private static final int SILENT_MS = 500;

    private final ServerSocket server;
    private final List<Socket> waiting = new ArrayList<>();

    /** Opens the port on the loopback interface. */
    public SilentPort() {
        try {
            server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            while (tryConnect()) {
                if (waiting.size() > ENOUGH) {
                    throw new IllegalStateException("the port " + port() + " still answers");
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the port number on 127.0.0.1. */
    public int port() {
        return server.getLocalPort();
    }

    /** Opens a connection that occupies a backlog slot; returns false if the backlog is full. */
    private boolean tryConnect() throws IOException {
        final Socket socket = new Socket();
        waiting.add(socket);
        try {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port()), SILENT_MS);
            return true;
        } catch (final SocketTimeoutException ex) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (final Socket socket : waiting) {
            socket.close();
        }
        server.close();
    }
}
