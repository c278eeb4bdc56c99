package io.unidatum.exchange.drills.alarm;

import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.ExternalCommands;
import io.unidatum.exchange.driver.stream.WsConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Alert cases for the exchange's limits, a gateway's connections and its heap. */
final class CapacityCases {
    private static final String GATEWAY = "gateway";
    private static final String JVM = "EXCHANGE_JAVA_OPTS";
    private static final String HEAP = "GATEWAY_HEAP_MB";
    private static final String WEBSOCKETS = "WS_MAX_CONNECTIONS";
    private static final int SMALL_HEAP_MB = 256;

    /** This overflows the old generation, so that every collection is a full one, but leaves room to keep running. */
    private static final int FILLED_MB = SMALL_HEAP_MB * 85 / 100;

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
                .follow(
                        "raise its setting and restart the gateway",
                        target -> target.restartGateway(Map.of(WEBSOCKETS, "")));
    }

    static AlarmCase starvedGateway() {
        return AlarmCase.when(
                        "a leak fills most of the gateway's small heap",
                        CapacityCases::leak,
                        "HeapTooSmall",
                        "HeapNearlyFull",
                        "HeapStarved")
                .follow("restart it with a larger heap", target -> {
                    target.restartGateway(Map.of(HEAP, "", JVM, ""));
                    // The absence of the metrics during the restart would also end the alerts.
                    target.prometheus()
                            .awaitResult("exchange_heap_max_bytes{job='gateway'} >= (exchange_heap_needed_bytes > 0)");
                });
    }

    private static void leak(final AlarmTestExchange target) throws IOException, IllegalConnectorArgumentsException {
        final RunningExchange exchange = target.exchange();
        // The young generation stops growing once the old one is full, so it needs its whole size from the start.
        final String options = DebuggedThread.DEBUGGABLE.get(JVM) + " -XX:+UseSerialGC -Xms" + SMALL_HEAP_MB + "m";
        target.restartGateway(Map.of(HEAP, Integer.toString(SMALL_HEAP_MB), JVM, options));
        target.awaitHealthField(exchange::health, "/components/gateway/status", "UP");
        final long pid = exchange.processes().pid(GATEWAY);
        // After a full collection, the reported usage contains no garbage.
        ExternalCommands.run(Path.of(System.getProperty("java.home"), "bin", "jcmd") + " " + pid + " GC.run");
        final long liveBytes = exchange.health()
                .requiredAt("/components/gateway/heap/liveBytes")
                .asLong();
        DebuggedThread.attach(pid, "main").leak(FILLED_MB - (int) (liveBytes >> 20));
    }

    /** Limits the gateway to one WebSocket and opens one, which stays open until the gateway restarts. */
    private static void fillWebSockets(final AlarmTestExchange target) {
        target.restartGateway(Map.of(WEBSOCKETS, "1"));
        final RunningExchange exchange = target.exchange();
        final URI uri =
                URI.create("ws://" + exchange.host() + ":" + exchange.ports().webSocket(0));
        final WebSocket.Builder builder = exchange.http().newWebSocketBuilder().connectTimeout(Duration.ofSeconds(30));
        WsConnection.open(builder, uri, new WsConnection.Listener() {}).join();
    }
}
