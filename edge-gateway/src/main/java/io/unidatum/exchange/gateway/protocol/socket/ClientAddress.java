package io.unidatum.exchange.gateway.protocol.socket;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/** Determines a client's IP address. */
public final class ClientAddress {
    /** The header in which a proxy forwards the client's address. */
    public static final String FORWARDED = "X-Forwarded-For";

    private ClientAddress() {}

    /**
     * Returns the client address of a request.
     *
     * @param isBehindProxy whether to trust the forwarding header.
     * @return the address as text. Only the last forwarded entry is used, because clients can forge earlier ones.
     */
    public static String of(final HttpServerRequest request, final boolean isBehindProxy) {
        // Use the connection's address: the request's is the same, but makes Vert.x compute the full URL.
        return of(request.headers(), request.connection().remoteAddress(), isBehindProxy);
    }

    /** Returns the client address of a request with the given headers, which arrived from {@code peer}. */
    public static String of(final MultiMap headers, final SocketAddress peer, final boolean isBehindProxy) {
        final List<String> forwarded = isBehindProxy ? headers.getAll(FORWARDED) : List.of();
        if (forwarded.isEmpty()) {
            return peer.hostAddress();
        }
        final String last = forwarded.get(forwarded.size() - 1);
        return last.substring(last.lastIndexOf(',') + 1).strip();
    }
}
