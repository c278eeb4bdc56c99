package io.unidatum.exchange.custody.session;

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
public final class NetworkAlerts {
    private static final Logger LOGGER = LoggerFactory.getLogger(NetworkAlerts.class);
    private static final int MAX_KEPT = 1_000;

    private final String network;
    private final Map<String, Alert> all = new LinkedHashMap<>();

    public NetworkAlerts(final String network) {
        this.network = network;
    }

    /** Raises a warning that work is delayed. It expires after {@code forMs}. */
    public void waits(final String subject, final String message, final long forMs) {
        raise(subject, new Alert(message, false, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs)));
    }

    /** Raises an alarm that funds are at risk. It expires after {@code forMs}. */
    void alarm(final String subject, final String message, final long forMs) {
        raise(subject, new Alert(message, true, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs)));
    }

    public synchronized void clear(final String subject) {
        all.remove(subject);
    }

    /** Returns the active alerts: alarms before warnings, and otherwise oldest first. */
    public synchronized List<Alert> all() {
        all.values().removeIf(alert -> System.nanoTime() - alert.untilNs() > 0);
        return all.values().stream()
                .sorted(Comparator.comparing(Alert::isAlarm).reversed())
                .toList();
    }

    private synchronized void raise(final String subject, final Alert alert) {
        if (all.size() >= MAX_KEPT && !alert.isAlarm() && !all.containsKey(subject)) {
            return;
        }
        if (all.put(subject, alert) == null) {
            LOGGER.atLevel(alert.isAlarm() ? Level.ERROR : Level.WARN)
                    .log("event=network_trouble network={} message=\"{}\"", network, alert.message());
        }
    }

    /** A problem that is reported until the given time. */
    public record Alert(String message, boolean isAlarm, long untilNs) {}
}
