package io.unidatum.exchange.runtime.http;

import io.vertx.core.net.SocketAddress;
import java.net.Inet6Address;
import java.net.InetAddress;

/** Converts a resolved address into the server of a Vert.x request. Stateless. */
public final class ServerAddresses {
    private ServerAddresses() {}

    /** Vert.x reads a server as the host of a URI: it resolves a name again, and needs brackets around IPv6. */
    public static SocketAddress literal(final InetAddress address, final int port) {
        final String text = address.getHostAddress();
        return SocketAddress.inetSocketAddress(port, address instanceof Inet6Address ? "[" + text + "]" : text);
    }
}
