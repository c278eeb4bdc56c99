package io.unidatum.exchange.gateway.ops.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
import java.time.Instant;
import java.util.BitSet;
import java.util.Set;

/** One gateway's measurements during one minute. Not thread safe. */
final class MinuteStatistics {
    static final int SECONDS = 60;

    private final long start;
    private final BitSet working = new BitSet();
    private final ObjectNode row = Json.object();
    private final ObjectNode latencies = row.putObject("latencies");

    /** Creates the minute that contains the given epoch second. */
    MinuteStatistics(final long second) {
        start = second - second % SECONDS;
    }

    boolean has(final long second) {
        return second >= start && second < start + SECONDS;
    }

    void note(final long second, final Set<Service> services, final HealthMonitor.Figures figures) {
        services.forEach(service -> working.set(service.ordinal() * SECONDS + (int) (second - start)));
        keepGreatest("ledger_lag_ms", figures.ledgerLagMs());
        keepGreatest("disk_percent", figures.diskPercent());
    }

    private void keepGreatest(final String column, final long value) {
        if (value > row.path(column).asLong(-1)) {
            row.put(column, value);
        }
    }

    void count(final double boundMs, final long commands) {
        final String bound = Double.toString(boundMs);
        if (commands > 0) {
            latencies.put(bound, latencies.path(bound).asLong() + commands);
        }
    }

    /** Renders a row of {@code status_minutes} as JSON. */
    String row(final Set<Service> offered) {
        for (final Service service : offered) {
            final StringBuilder down = new StringBuilder();
            for (int second = 0; second < SECONDS; second++) {
                down.append(working.get(service.ordinal() * SECONDS + second) ? '0' : '1');
            }
            row.put(service.word(), down.toString());
        }
        return Json.text(row.put("minute", Instant.ofEpochSecond(start).toString()));
    }
}
