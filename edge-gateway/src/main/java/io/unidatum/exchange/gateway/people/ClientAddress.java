package io.unidatum.exchange.gateway.people;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.SocketAddress;
import java.util.List;

/** Where a client is. */
public final class ClientAddress {
    /** Header in which a proxy names its client. */
    public static final String FORWARDED = "X-Forwarded-For";

    private ClientAddress() {}

    /**
     * The address of who sent a request.
     *
     * @param isBehindProxy whether a proxy of the exchange's own stands in front, whose word counts.
     * @return the address as text. Whatever a client says of itself stands before what the proxy adds.
     */
    public static String of(final HttpServerRequest request, final boolean isBehindProxy) {
        // The same as the request's, for which Vert.x would first work out its whole URL.
        return of(request.headers(), request.connection().remoteAddress(), isBehindProxy);
    }

    /**
     * The address of who opened a WebSocket.
     *
     * @param socket that was opened just now: later it has no headers any more.
     * @param isBehindProxy whether a proxy of the exchange's own stands in front, whose word counts.
     */
    public static String of(final ServerWebSocket socket, final boolean isBehindProxy) {
        return of(socket.headers(), socket.remoteAddress(), isBehindProxy);
    }

    private static String of(final MultiMap headers, final SocketAddress peer, final boolean isBehindProxy) {
        final List<String> forwarded = isBehindProxy ? headers.getAll(FORWARDED) : List.of();
        if (forwarded.isEmpty()) {
            return peer.hostAddress();
        }
        final String last = forwarded.get(forwarded.size() - 1);
        return last.substring(last.lastIndexOf(',') + 1).strip();
    }
}
