package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The baseline for a gateway's fan-out: a Vert.x server that sends a text of a trade's size to all its WebSockets for
 * each HTTP request. Exits when its standard input closes.
 */
public final class BareBroadcast {
    static final String PORT = "BENCH_HTTP_PORT";
    static final String READY = "listening";

    private static final String UPDATE = "{\"snapshot\":false,\"padding\":\"" + "x".repeat(160) + "\",\"time\":\"";

    /** Only the single event loop thread uses this. */
    private final Set<ServerWebSocket> sockets = new LinkedHashSet<>();

    private BareBroadcast() {}

    public static void main(final String[] arguments) throws IOException {
        final BareBroadcast broadcast = new BareBroadcast();
        Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1))
                .createHttpServer()
                .webSocketHandler(broadcast::onSocket)
                .requestHandler(broadcast::onRequest)
                .listen(Settings.ofEnvironment().count(PORT, 0, 1), "127.0.0.1")
                .await();
        System.out.println(READY);
        while (System.in.read() >= 0) {
            continue;
        }
        System.exit(0);
    }

    private void onSocket(final ServerWebSocket socket) {
        sockets.add(socket);
        socket.closeHandler(closed -> sockets.remove(socket));
        socket.exceptionHandler(failure -> sockets.remove(socket));
        socket.textMessageHandler(subscription -> socket.writeTextMessage("{\"type\":\"subscribed\"}"));
    }

    private void onRequest(final HttpServerRequest request) {
        request.body().onSuccess(body -> {
            final String update = UPDATE + Instant.now() + "\"}";
            sockets.forEach(socket -> socket.writeTextMessage(update));
            request.response().end("{}");
        });
    }
}
