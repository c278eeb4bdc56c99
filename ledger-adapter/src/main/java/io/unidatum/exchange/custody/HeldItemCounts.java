package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the held items of all networks and custodians, for the alert on them. */
final class HeldItemCounts implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(HeldItemCounts.class);

    /** Anyone can cause an unlisted deposit, so it raises no alert, and waits until its customer asks for it. */
    private static final String COUNTS =
            "SELECT kind, count(*) FROM held_items_open WHERE NOT starts_with(item, '%s') GROUP BY kind"
                    .formatted(HeldItem.UNLISTED_PREFIX);

    private final long intervalMs;
    private Database database;
    private long nextMs = Long.MIN_VALUE;

    /** The counts by kind; null while unknown. */
    private volatile Map<String, Double> counts;

    HeldItemCounts(final long intervalMs) {
        this.intervalMs = intervalMs;
    }

    /** Called once, before the first step. */
    void start(final DataSource dataSource) {
        database = new Database(dataSource);
    }

    /** Registers a gauge for each kind except pauses, which have their own alert. */
    void measure(final Metrics metrics) {
        for (final HeldItem.Kind kind : EnumSet.complementOf(EnumSet.of(HeldItem.Kind.PAUSE))) {
            metrics.gauge(
                    "exchange_held_items",
                    "Items that wait for a retry or for two operators",
                    () -> count(kind),
                    "kind",
                    kind.text());
        }
    }

    @Override
    public int doWork() {
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        if (nowMs < nextMs) {
            return 0;
        }
        nextMs = nowMs + intervalMs;
        try {
            final Map<String, Double> found = new HashMap<>();
            database.change(
                    connection -> Sql.each(connection, COUNTS, row -> found.put(row.getString(1), row.getDouble(2))));
            counts = found;
        } catch (final SQLException ex) {
            if (counts != null) {
                LOGGER.warn("event=held_items_unknown message=\"{}\"", ex.getMessage());
            }
            counts = null;
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "held-items";
    }

    private double count(final HeldItem.Kind kind) {
        final Map<String, Double> known = counts;
        return known == null ? Double.NaN : known.getOrDefault(kind.text(), 0.0);
    }
}
