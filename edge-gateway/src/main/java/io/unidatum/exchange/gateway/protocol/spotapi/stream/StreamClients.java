package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Serves stream clients. {@code /ws} sends raw payloads, and {@code /stream} wraps them with the stream name. */
public final class StreamClients {
    private static final String RAW = "/ws";
    private static final String COMBINED = "/stream";
    private static final String METHOD = "\"method\"";

    /** Some clients put a connection number in the path, which is ignored. */
    private static final String NUMBER = "[0-9]+";

    /**
     * On {@code /ws}, spot API clients send first, whereas native clients wait for a welcome. A client that is silent
     * this long is treated as native.
     */
    private static final long SILENCE_MS = 2_000;

    private final Streams streams;
    private final Set<StreamClient> clients = new HashSet<>();

    public StreamClients(final Streams streams) {
        this.streams = streams;
    }

    public boolean serves(final String path) {
        return isCombined(path) || normal(path).equals(RAW) || normal(path).startsWith(RAW + "/");
    }

    /** Accepts a new client, and hands it back if it turns out to use the native protocol. */
    public void onConnected(final ServerWebSocket socket, final Consumer<String> handBack) {
        final StreamClient client = open(socket, handBack);
        if (client.isSilent() && !isCombined(socket.path())) {
            Vertx.currentContext().owner().setTimer(SILENCE_MS, timer -> {
                if (client.isSilent() && clients.remove(client)) {
                    handBack.accept(null);
                }
            });
        }
    }

    /** Reclaims a client that was handed back, if its message belongs to this protocol. Returns whether it did. */
    public boolean takesOver(final ServerWebSocket socket, final String text, final Consumer<String> handBack) {
        final boolean isMine = serves(socket.path()) && text.contains(METHOD);
        if (isMine) {
            open(socket, handBack).onText(text);
        }
        return isMine;
    }

    private StreamClient open(final ServerWebSocket socket, final Consumer<String> handBack) {
        final boolean isCombined = isCombined(socket.path());
        final StreamClient client = new StreamClient(streams, isCombined);
        final List<String> names = names(isCombined ? streamsOf(socket) : pathSuffix(normal(socket.path())));
        client.socket(new ClientSocket(
                socket,
                text -> {
                    if (client.isSilent() && isOwn(text)) {
                        clients.remove(client);
                        handBack.accept(text);
                    } else {
                        client.onText(text);
                    }
                },
                () -> {
                    clients.remove(client);
                    client.onClosed();
                }));
        clients.add(client);
        client.subscribe(names);
        return client;
    }

    public int open() {
        return clients.size();
    }

    /** Pings all clients. */
    public void ping() {
        List.copyOf(clients).forEach(client -> client.socket().ping());
    }

    /** Sends a shutdown notice to all clients and closes their sockets. */
    public void close() {
        final StreamBroadcast message = new StreamBroadcast(List.of(new Message("!serverShutdown", shutdown())));
        for (final StreamClient client : List.copyOf(clients)) {
            client.send(message);
            client.socket().goAway();
        }
    }

    /** Builds the shutdown notice, without which some clients do not reconnect. */
    public static ObjectNode shutdown() {
        return Json.object().put("e", "serverShutdown").set("E", Timestamp.now());
    }

    /** Native messages have a {@code type} or {@code action} field; spot API messages have {@code method}. */
    private static boolean isOwn(final String text) {
        return !text.contains(METHOD) && (text.contains("\"type\"") || text.contains("\"action\""));
    }

    private static boolean isCombined(final String path) {
        return path.equals(COMBINED) || path.equals(COMBINED + "/");
    }

    /**
     * Treats {@code /stream/ws} as {@code /ws}, because some clients require "stream" in the URL even for raw streams.
     */
    private static String normal(final String path) {
        return path.startsWith(COMBINED + RAW) ? path.substring(COMBINED.length()) : path;
    }

    private static String pathSuffix(final String path) {
        return path.length() <= RAW.length() ? "" : path.substring(RAW.length() + 1);
    }

    private static String streamsOf(final ServerWebSocket socket) {
        final String streams = ClientSocket.parameter(socket, "streams");
        return streams == null ? "" : streams;
    }

    private static List<String> names(final String encoded) {
        return Stream.of(URLDecoder.decode(encoded, StandardCharsets.UTF_8).split("/"))
                .filter(name -> !name.isEmpty() && !name.matches(NUMBER))
                .map(TopicFactory::normal)
                .distinct()
                .toList();
    }
}
