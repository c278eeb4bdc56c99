package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.util.NetUtil;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines a client's IP address. */
public final class ClientAddress {
    /** The header in which a proxy forwards the client's address. */
    public static final String FORWARDED = "X-Forwarded-For";

    /** Stands for a reported address that is malformed. No key's allowlist has it, as it might have the proxy's. */
    static final String UNKNOWN = "unknown";

    private static final Pattern WITH_PORT = Pattern.compile("([0-9.]+|\\[[^\\]]+]):[0-9]{1,5}");

    private ClientAddress() {}

    /** Whether the connection is a trusted proxy's. */
    public static boolean isProxy(final HttpConnection connection, final Authenticator authenticator) {
        return authenticator.isProxy(connection.remoteAddress().hostAddress());
    }

    /** Returns the client address of a request, as text. */
    public static String of(final HttpServerRequest request, final Authenticator authenticator) {
        // Use the connection's address: the request's is the same, but makes Vert.x compute the full URL.
        return of(request.headers(), request.connection().remoteAddress(), authenticator);
    }

    /**
     * Returns the client address of a request with the given headers, which arrived from {@code peer}. Each proxy
     * appends an entry, so the client's is the last one that is not a listed proxy. Clients can forge earlier ones.
     */
    static String of(final MultiMap headers, final SocketAddress peer, final Authenticator authenticator) {
        String client = peer.hostAddress();
        final List<String> lines = authenticator.isProxy(client) ? headers.getAll(FORWARDED) : List.of();
        for (int i = lines.size() - 1; i >= 0; i--) {
            final String line = lines.get(i);
            int end = line.length();
            while (end >= 0) {
                final int comma = line.lastIndexOf(',', end - 1);
                client = canonical(line.substring(comma + 1, end).strip());
                if (!authenticator.proxies().isListed(client)) {
                    return client;
                }
                end = comma;
            }
        }
        return client;
    }

    /**
     * Returns a reported address without its port or brackets, in the form of RFC 5952, so that a client has only one
     * spelling in the limits per address. An IPv4-mapped address becomes IPv4.
     */
    static String canonical(final String reported) {
        final Matcher withPort = WITH_PORT.matcher(reported);
        final byte[] bytes =
                NetUtil.createByteArrayFromIpAddressString(withPort.matches() ? withPort.group(1) : reported);
        try {
            return bytes == null ? UNKNOWN : NetUtil.toAddressString(InetAddress.getByAddress(bytes));
        } catch (final UnknownHostException ex) {
            return UNKNOWN;
        }
    }
}
