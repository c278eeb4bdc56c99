package io.unidatum.exchange.gateway.protocol.websocket;

import io.vertx.core.http.ServerWebSocket;
import java.util.function.Consumer;

/**
 * An additional protocol on the WebSocket port, with its own paths and the same limits. Called on the server's event
 * loop.
 */
public interface PathProtocol {
    /** Whether this protocol handles a path. */
    boolean serves(String path);

    /**
     * Accepts a new client.
     *
     * @param handBack returns the client to the native protocol, with its first message, or with null if it is waiting
     *     for a welcome.
     */
    void onConnected(ServerWebSocket socket, String address, Consumer<String> handBack);

    /** Reclaims a client that was handed back, if its message belongs to this protocol. Returns whether it did. */
    boolean takesOver(ServerWebSocket socket, String text, Consumer<String> handBack);

    /** Returns the number of clients, which may be slightly stale. May be called from any thread. */
    int open();

    /** Called at each server heartbeat. */
    void onHeartbeat();

    /** Closes all client sockets at shutdown. */
    void close();
}
