package io.unidatum.exchange.gateway.ops.status;

import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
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

/** Aggregates this gateway's samples by minute, and queues them until they are stored in PostgreSQL. Thread safe. */
final class StatusRecorder {
    private static final Logger LOGGER = LoggerFactory.getLogger(StatusRecorder.class);
    private static final int KEPT_MINUTES = 24 * 60;
    /** A sample covers a preceding gap of up to this length. A longer gap counts as an outage. */
    private static final int MAX_PAUSE_S = 5;

    private final long id = new SecureRandom().nextLong();
    private final Queue<String> unwritten = new ArrayBlockingQueue<>(KEPT_MINUTES);
    private final Map<Double, Long> counted = new HashMap<>();
    private final StatusRecords records;
    private final Set<Service> offered;
    private final List<Timer> commands;
    private MinuteStatistics minute;
    private long lastSecond;
    private volatile boolean isFailing;

    StatusRecorder(final StatusRecords records, final Metrics metrics, final Set<Service> offered) {
        this.offered = offered;
        this.records = records;
        commands = metrics.latencies("exchange_gateway_(binary_)?command_seconds");
    }

    /** Records the working services at an epoch second, and returns whether a minute has ended. */
    synchronized boolean note(final long now, final Set<Service> working, final HealthMonitor.Figures figures) {
        final MinuteStatistics before = minute;
        for (long second = now - lastSecond > MAX_PAUSE_S ? now : lastSecond + 1; second <= now; second++) {
            if (minute == null || !minute.has(second)) {
                endMinute();
                minute = new MinuteStatistics(second);
            }
            minute.note(second, working, figures);
            lastSecond = second;
        }
        return before != null && before != minute;
    }

    /** Queues the current minute, even if it is incomplete. */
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

    /**
     * Returns the command counts since start-up by latency bucket, keyed by upper bound in ms. The last bucket includes
     * all slower commands.
     */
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

    /** Stores the queued minutes. Failed rows are retried with the next minute. Blocks. */
    void write() {
        if (unwritten.isEmpty()) {
            return;
        }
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
