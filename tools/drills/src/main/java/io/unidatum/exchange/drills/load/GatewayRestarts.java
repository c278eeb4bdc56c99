package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks each gateway's incarnation number, because its read guarantees last only until it restarts. The launcher's pid
 * file must be polled often enough to notice an exit before the new process serves. Thread safe.
 */
final class GatewayRestarts {
    private final RunningExchange exchange;
    private final int copies;
    private final Map<String, Long> pids = new HashMap<>();
    private final Map<String, Integer> incarnations = new HashMap<>();
    private final Set<String> serving = new HashSet<>();

    GatewayRestarts(final RunningExchange exchange) {
        this.exchange = exchange;
        copies = exchange.copies("GATEWAYS");
        final Map<String, Long> running = exchange.processes().all();
        for (int copy = 0; copy < copies; copy++) {
            pids.put(name(copy), running.getOrDefault(name(copy), 0L));
            incarnations.put(name(copy), 1);
            serving.add(name(copy));
        }
    }

    /** The name of a gateway's process. */
    static String name(final int copy) {
        return copy == 0 ? "gateway" : "gateway-" + copy;
    }

    /** Detects restarted gateways and those that are serving again. Must not be called concurrently. */
    void poll() {
        final Map<String, Long> running = exchange.processes().all();
        for (int copy = 0; copy < copies; copy++) {
            final long pid = running.getOrDefault(name(copy), 0L);
            noteProcess(name(copy), pid);
            if (pid != 0 && !isAvailable(name(copy)) && serves(exchange.health(copy))) {
                noteServing(name(copy));
            }
        }
    }

    /**
     * Takes gateways that are shutting down out of rotation, as a load balancer does. Call from one thread at a time.
     */
    void pollStopping() {
        for (int copy = 0; copy < copies; copy++) {
            if (isAvailable(name(copy))
                    && exchange.health(copy).path("stopping").asBoolean()) {
                noteLeaving(name(copy));
            }
        }
    }

    /** Returns a gateway's name and incarnation, such as {@code gateway-1#2}. Other names are returned unchanged. */
    synchronized String label(final String gateway) {
        return incarnations.containsKey(gateway) ? gateway + "#" + incarnations.get(gateway) : gateway;
    }

    /** Returns whether a gateway's current incarnation is known to be serving. */
    synchronized boolean isAvailable(final String gateway) {
        return serving.contains(gateway) || !incarnations.containsKey(gateway);
    }

    /** Mirrors a load balancer's health check, which fails on no response or on the 503 of an unhealthy gateway. */
    private static boolean serves(final JsonNode health) {
        return !health.isMissingNode()
                && !"unhealthy".equals(health.path("status").asText());
    }

    private synchronized void noteProcess(final String gateway, final long pid) {
        final long oldPid = pids.put(gateway, pid);
        if (pid != oldPid && oldPid != 0) {
            incarnations.merge(gateway, 1, Integer::sum);
            serving.remove(gateway);
        }
    }

    private synchronized void noteLeaving(final String gateway) {
        serving.remove(gateway);
    }

    private synchronized void noteServing(final String gateway) {
        serving.add(gateway);
    }
}
