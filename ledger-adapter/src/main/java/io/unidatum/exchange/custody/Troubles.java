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
 * What an operator should know of a network, by what it is about. Whoever finds a trouble again and again says so each
 * time; one that nobody repeats is over. Thread safe.
 */
final class Troubles {
    private static final Logger LOGGER = LoggerFactory.getLogger(Troubles.class);
    private static final int MAX_KEPT = 1_000;

    private final String network;
    private final Map<String, Trouble> all = new LinkedHashMap<>();

    Troubles(final String network) {
        this.network = network;
    }

    /** Tells that something waits, for a time. */
    void waits(final String about, final String message, final long forMs) {
        tell(about, new Trouble(message, false, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs)));
    }

    /** Tells that money is in danger, for a time. */
    void alarm(final String about, final String message, final long forMs) {
        tell(about, new Trouble(message, true, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs)));
    }

    synchronized void over(final String about) {
        all.remove(about);
    }

    /** Alarms first, then the other troubles, each from the oldest on. */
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
