package io.unidatum.exchange.gateway.status;

import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import io.unidatum.exchange.gateway.health.HealthMonitor;
import io.unidatum.exchange.runtime.Metrics;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns this gateway's looks at the exchange into minutes, and keeps them until PostgreSQL has them. Thread safe. */
final class StatusRecorder {
    private static final Logger LOGGER = LoggerFactory.getLogger(StatusRecorder.class);
    private static final int KEPT_MINUTES = 24 * 60;
    /** A look that comes this late still speaks for the seconds before it; a longer pause is an outage. */
    private static final int MAX_PAUSE_S = 5;

    private final long id = new SecureRandom().nextLong();
    private final Queue<String> unwritten = new ArrayBlockingQueue<>(KEPT_MINUTES);
    private final Map<Double, Long> counted = new HashMap<>();
    private final StatusRecords records;
    private final Set<Service> offered;
    private final List<Timer> commands;
    private Minute minute;
    private long lastSecond;
    private volatile boolean isFailing;

    StatusRecorder(final StatusRecords records, final Metrics metrics, final Set<Service> offered) {
        this.offered = offered;
        this.records = records;
        commands = metrics.latencies("exchange_gateway_(binary_)?command_seconds");
    }

    /** Notes what works at a second since 1970, and returns whether that has ended a minute. */
    synchronized boolean note(final long now, final Set<Service> working, final HealthMonitor.Figures figures) {
        final Minute before = minute;
        for (long second = now - lastSecond > MAX_PAUSE_S ? now : lastSecond + 1; second <= now; second++) {
            if (minute == null || !minute.has(second)) {
                endMinute();
                minute = new Minute(second);
            }
            minute.note(second, working, figures);
            lastSecond = second;
        }
        return before != null && before != minute;
    }

    /** Queues the minute as far as it has come. */
    synchronized void endMinute() {
        if (minute == null) {
            return;
        }
        totals().forEach((bound, total) -> {
            minute.count(bound, total - counted.getOrDefault(bound, 0L));
            counted.put(bound, total);
        });
        while (!unwritten.offer(minute.row(offered))) {
            unwritten.poll();
        }
        minute = null;
    }

    /** Commands since the start by the upper bound of their latency, in ms. The last bound has the slower ones, too. */
    private Map<Double, Long> totals() {
        final Map<Double, Long> totals = new HashMap<>();
        for (final Timer timer : commands) {
            final HistogramSnapshot snapshot = timer.takeSnapshot();
            final CountAtBucket[] buckets = snapshot.histogramCounts();
            long below = 0;
            for (int i = 0; i < buckets.length; i++) {
                final long within = i == buckets.length - 1 ? snapshot.count() : (long) buckets[i].count();
                totals.merge(buckets[i].bucket(TimeUnit.MILLISECONDS), within - below, Long::sum);
                below = within;
            }
        }
        return totals;
    }

    /** Writes the minutes that have ended; what fails is tried again with the next one. Blocks. */
    void write() {
        try {
            records.write(id, unwritten);
            isFailing = false;
        } catch (final SQLException ex) {
            if (!isFailing) {
                LOGGER.warn("event=status_not_recorded reason={}", ex.toString());
            }
            isFailing = true;
        }
    }
}
