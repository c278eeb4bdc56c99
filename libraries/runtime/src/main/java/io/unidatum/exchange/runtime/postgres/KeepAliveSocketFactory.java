package io.unidatum.exchange.runtime.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;

/**
 * Creates sockets whose TCP keep-alive detects a dead peer in 25 s, instead of the system default of over two hours.
 * This ends a call that has no timeout, such as a long migration, when the server's host fails. The JDBC driver
 * instantiates this class by name and enables keep-alive.
 */
public final class KeepAliveSocketFactory extends SocketFactory {
    private static final int IDLE_S = 10;
    private static final int INTERVAL_S = 5;
    private static final int PROBES = 3;

    /** Called reflectively by the JDBC driver. */
    public KeepAliveSocketFactory() {}

    @Override
    public Socket createSocket() throws IOException {
        final Socket socket = new Socket();
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_S);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, INTERVAL_S);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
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
