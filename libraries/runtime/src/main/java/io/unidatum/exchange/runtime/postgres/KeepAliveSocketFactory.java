package io.unidatum.exchange.runtime.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;

/**
 * Creates sockets whose TCP keep-alive detects a dead peer in 15 s, instead of the system default of over two hours.
 * This ends a call that has no timeout, such as a long migration, when the server's host fails. The JDBC driver
 * instantiates this class by name and enables keep-alive.
 */
public final class KeepAliveSocketFactory extends SocketFactory {
    private static final int IDLE_S = 5;
    private static final int INTERVAL_S = 2;
    private static final int PROBES = 5;

    /** The connection property that identifies a call of {@link #connect}. The driver passes only strings along. */
    private static final String ATTEMPT = "socketFactoryArg";

    private static final AtomicLong ATTEMPTS = new AtomicLong();
    private static final Map<String, Consumer<WatchedSocket>> LISTENERS = new ConcurrentHashMap<>();

    private final String attempt;

    /** Called reflectively by the JDBC driver. */
    public KeepAliveSocketFactory(final Properties properties) {
        attempt = properties.getProperty(ATTEMPT, "");
    }

    /** Opens a connection through this factory. The last socket that the listener receives is the connection's. */
    static Connection connect(final String url, final Properties properties, final Consumer<WatchedSocket> listener)
            throws SQLException {
        final String id = Long.toString(ATTEMPTS.incrementAndGet());
        final Properties all = new Properties();
        all.putAll(properties);
        all.setProperty("tcpKeepAlive", "true");
        all.setProperty("socketFactory", KeepAliveSocketFactory.class.getName());
        all.setProperty(ATTEMPT, id);
        LISTENERS.put(id, listener);
        try {
            return DriverManager.getConnection(url, all);
        } finally {
            LISTENERS.remove(id);
        }
    }

    @Override
    public Socket createSocket() throws IOException {
        final WatchedSocket socket = new WatchedSocket();
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_S);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, INTERVAL_S);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
        LISTENERS.getOrDefault(attempt, unwatched -> {}).accept(socket);
        return socket;
    }

    @Override
    public Socket createSocket(final String host, final int port) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(final String host, final int port, final InetAddress from, final int fromPort) {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(final InetAddress host, final int port) {
        return createSocket(host.getHostName(), port);
    }

    @Override
    public Socket createSocket(final InetAddress host, final int port, final InetAddress from, final int fromPort) {
        return createSocket(host, port);
    }
}
