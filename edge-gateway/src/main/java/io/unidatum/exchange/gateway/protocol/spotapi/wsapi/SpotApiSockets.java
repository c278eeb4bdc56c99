package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.protocol.socket.ClientWebSocket;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.StreamClients;
import io.unidatum.exchange.gateway.protocol.websocket.PathProtocol;
import io.vertx.core.http.ServerWebSocket;
import java.util.function.Consumer;

/**
 * The spot API's part of the WebSocket port: streams, and the API under {@code /ws-api/v3}. Confined to the event loop.
 */
public record SpotApiSockets(StreamClients streams, ApiClients api) implements PathProtocol {
    private static final String API = "/ws-api/v3";

    @Override
    public boolean serves(final String path) {
        return streams.serves(path) || path.equals(API) || path.equals(API + "/");
    }

    @Override
    public void onConnected(final ServerWebSocket socket, final String address, final Consumer<String> handBack) {
        try {
            if (streams.serves(socket.path())) {
                streams.onConnected(socket, handBack);
            } else {
                api.open(socket, address);
            }
        } catch (final ApiException ex) {
            socket.close(ClientWebSocket.POLICY_VIOLATION, ex.error().message());
        }
    }

    @Override
    public boolean takesOver(final ServerWebSocket socket, final String text, final Consumer<String> handBack) {
        return streams.takesOver(socket, text, handBack);
    }

    @Override
    public int open() {
        return streams.open() + api.count();
    }

    @Override
    public void onHeartbeat() {
        streams.ping();
        api.ping();
    }

    @Override
    public void close() {
        streams.close();
        api.close();
    }
}
