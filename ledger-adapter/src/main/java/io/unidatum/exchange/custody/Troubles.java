package io.unidatum.exchange.custody;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A network's active alerts, keyed by subject. An alert expires unless it is raised again, so callers raise it each
 * time they detect the problem. Thread safe.
 */
final class Troubles {
    private static final Logger LOGGER = LoggerFactory.getLogger(Troubles.class);
    private static final int MAX_KEPT = 1_000;

    private final String network;
    private final Map<String, Trouble> all = new LinkedHashMap<>();

    Troubles(final String network) {
        this.network = network;
    }

    /** Raises a warning that work is delayed. It expires after {@code forMs}. */
    void waits(final String about, final String message, final long forMs) {
        tell(about, new Trouble(message, false, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs)));
    }

    /** Raises an alarm that funds are at risk. It expires after {@code forMs}. */
    void alarm(final String about, final String message, final long forMs) {
        tell(about, new Trouble(message, true, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs)));
    }

    synchronized void over(final String about) {
        all.remove(about);
    }

    /** Returns the active alerts: alarms before warnings, and otherwise oldest first. */
    synchronized List<Trouble> all() {
        all.values().removeIf(trouble -> System.nanoTime() - trouble.untilNs() > 0);
        return all.values().stream()
                .sorted(Comparator.comparing(Trouble::isAlarm).reversed())
                .toList();
    }

    private synchronized void tell(final String about, final Trouble trouble) {
        if (all.size() >= MAX_KEPT && !trouble.isAlarm() && !all.containsKey(about)) {
            return;
        }
        if (all.put(about, trouble) == null) {
            LOGGER.atLevel(trouble.isAlarm() ? Level.ERROR : Level.WARN)
                    .log("event=network_trouble network={} message=\"{}\"", network, trouble.message());
        }
    }

    record Trouble(String message, boolean isAlarm, long untilNs) {}
}
