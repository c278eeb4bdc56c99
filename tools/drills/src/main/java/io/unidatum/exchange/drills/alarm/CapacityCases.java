package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.net.URI;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Map;

/** Alert cases for the exchange's limits, a gateway's connections and its heap. */
final class CapacityCases {
    private static final String GATEWAY = "gateway";
    private static final String JVM = "EXCHANGE_JAVA_OPTS";
    private static final String HEAP = "GATEWAY_HEAP_MB";
    private static final String WEBSOCKETS = "WS_MAX_CONNECTIONS";
    private static final int CLIENTS = 16;

    private CapacityCases() {}

    static AlarmCase fewAccounts() {
        return AlarmCase.when(
                        "the test accounts use up the limit of accounts",
                        target -> target.operate(0, "admin", "capacity", "--accounts=110"),
                        "CapacityNearlyFull")
                .follow(
                        "raise the limit with `exchange admin capacity`",
                        target -> target.operate(0, "admin", "capacity", "--profile=small"));
    }

    static AlarmCase fewWebSockets() {
        return AlarmCase.when(
                        "a client takes the gateway's only WebSocket",
                        CapacityCases::fillWebSockets,
                        "ConnectionsNearlyFull")
                .follow("raise its setting and restart the gateway", target -> restart(target, Map.of(WEBSOCKETS, "")));
    }

    /**
     * Gives the gateway a tiny old generation, so that every collection is a full one but it does not run out of
     * memory.
     */
    static AlarmCase starvedGateway() {
        return AlarmCase.when(
                        "the gateway's live objects overflow a small heap's old generation",
                        target -> {
                            restart(target, Map.of(HEAP, "192", JVM, "-Xms192m -Xmn184m"));
                            target.begin(new OrderFlood(target.exchange(), CLIENTS));
                        },
                        "HeapTooSmall",
                        "HeapStarved")
                .follow("restart it with a larger heap", target -> {
                    target.heal();
                    restart(target, Map.of(HEAP, "", JVM, ""));
                });
    }

    /** Limits the gateway to one WebSocket and opens one, which stays open until the gateway restarts. */
    private static void fillWebSockets(final AlarmTestExchange target) {
        restart(target, Map.of(WEBSOCKETS, "1"));
        final RunningExchange exchange = target.exchange();
        final URI uri =
                URI.create("ws://" + exchange.host() + ":" + exchange.ports().webSocket(0));
        exchange.http()
                .newWebSocketBuilder()
                .connectTimeout(Duration.ofSeconds(30))
                .buildAsync(uri, new WebSocket.Listener() {})
                .join();
    }

    private static void restart(final AlarmTestExchange target, final Map<String, String> settings) {
        target.restart(GATEWAY, settings);
        target.awaitHealthField(target.exchange()::health, "/accepting_orders", "true");
    }
}
