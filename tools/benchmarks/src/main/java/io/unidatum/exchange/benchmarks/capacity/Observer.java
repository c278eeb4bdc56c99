package io.unidatum.exchange.benchmarks.capacity;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.runtime.Unchecked;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the state of the exchange's processes from their health endpoints and logs, as an operator would. */
final class Observer {
    /** The counts that change when an election takes place, a process restarts or a session is lost. */
    record Disturbances(long elections, Map<String, Long> pids, Map<String, Long> lostSessions) {}

    static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Duration HEALTH_REFRESH = Duration.ofMillis(1200);
    private static final Pattern LOST_SESSION = Pattern.compile("action=cluster-session-lost");

    private final RunningExchange exchange;

    Observer(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    Capacity limits() {
        return counts(0, "limits");
    }

    /** Returns the exchange's resource usage once it reflects every acknowledged command. */
    Capacity usage() {
        Unchecked.await(() -> Thread.sleep(HEALTH_REFRESH.toMillis()));
        exchange.cluster().awaitWhole(TIMEOUT);
        return usage(0);
    }

    Capacity usage(final int member) {
        return counts(member, "usage");
    }

    /** Waits until every node and reader has caught up and the exchange is healthy. */
    void awaitReaders() {
        exchange.cluster().awaitWhole(TIMEOUT);
        final long goal = nodeHealth(0).path("lastSequence").asLong();
        Await.until("the ledger has event " + goal, TIMEOUT, () -> sequence(exchange.ledgerHealth()) >= goal);
        Await.until("the publisher has event " + goal, TIMEOUT, () -> sequence(exchange.marketDataHealth(0)) >= goal);
        Await.until("the exchange is healthy", TIMEOUT, exchange::isHealthy);
        final String path = "/api/v1/account/balance?min_sequence=" + goal;
        Await.until(
                "the gateway has event " + goal,
                TIMEOUT,
                () -> exchange.trader(1001).get(path).status() == 200);
    }

    Disturbances disturbances() {
        final Map<String, Long> pids = new TreeMap<>(exchange.processes().all());
        final Map<String, Long> lostSessions = new TreeMap<>();
        for (final String name : pids.keySet()) {
            lostSessions.put(
                    name, LOST_SESSION.matcher(exchange.log(name)).results().count());
        }
        return new Disturbances(exchange.cluster().elections(), pids, lostSessions);
    }

    private Capacity counts(final int member, final String kind) {
        final JsonNode counts = nodeHealth(member).required("capacity").required(kind);
        return Capacity.of(resource -> counts.required(resource.label()).asLong());
    }

    private JsonNode nodeHealth(final int member) {
        final JsonNode health = exchange.nodeHealth(member);
        if (health.isMissingNode()) {
            throw new IllegalStateException("node-" + member + " does not report its health");
        }
        return health;
    }

    private static long sequence(final JsonNode health) {
        return health.path("sequence").asLong();
    }
}
