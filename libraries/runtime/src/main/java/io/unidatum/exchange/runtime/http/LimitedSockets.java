package io.unidatum.exchange.runtime.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import javax.net.SocketFactory;

/**
 * Creates sockets that limit what one call receives. A limit on the body is not enough, because OkHttp buffers the line
 * that announces a chunk, however long it is. A call does all its reading on one thread.
 */
final class LimitedSockets extends SocketFactory {
    /** The limit of the call that runs on this thread. */
    static final ThreadLocal<LimitedStream.Limit> LIMIT = ThreadLocal.withInitial(() -> bytes -> {});

    @Override
    public Socket createSocket() throws IOException {
        final Socket socket = new Socket(Proxy.NO_PROXY) {
            @Override
            public InputStream getInputStream() throws IOException {
                return new LimitedStream(
                        super.getInputStream(), bytes -> LIMIT.get().onRead(bytes));
            }
        };
        // Nagle's algorithm would delay the end of a long request by 40 ms.
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public Socket createSocket(final String host, final int port) {
        throw unused();
    }

    @Override
    public Socket createSocket(final String host, final int port, final InetAddress local, final int localPort) {
        throw unused();
    }

    @Override
    public Socket createSocket(final InetAddress host, final int port) {
        throw unused();
    }

    @Override
    public Socket createSocket(final InetAddress host, final int port, final InetAddress local, final int localPort) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("OkHttp connects its sockets itself");
    }
}
