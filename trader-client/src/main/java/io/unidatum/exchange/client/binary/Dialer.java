package io.unidatum.exchange.client.binary;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HashSet;
import java.util.Set;

/**
 * Opens TCP connections, and gives up on a silent address early, because a host without power refuses no connection. An
 * address gets the whole timeout only if nothing has connected since it last timed out: then the link may just be slow.
 * Not thread safe.
 */
final class Dialer {
    /** Covers a round trip by satellite, and leaves time to reach the next address within a second. */
    static final int SHORT_TIMEOUT_MS = 700;

    private final AddressRotation addresses = new AddressRotation();
    private final Set<InetSocketAddress> silent = new HashSet<>();

    /** Connects the socket to the gateway's next address. The caller closes it after a failure. */
    void connect(final Socket socket, final GatewayAddress gateway, final int timeoutMs) throws IOException {
        final InetSocketAddress address = new InetSocketAddress(addresses.next(gateway), gateway.port());
        try {
            socket.connect(address, silent.contains(address) ? timeoutMs : Math.min(timeoutMs, SHORT_TIMEOUT_MS));
            silent.clear();
        } catch (final SocketTimeoutException ex) {
            silent.add(address);
            throw ex;
        }
    }
}
