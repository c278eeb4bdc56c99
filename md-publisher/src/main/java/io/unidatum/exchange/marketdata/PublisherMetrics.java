package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import java.util.function.Supplier;

/** Exposes the publisher's {@code /health} fields as metrics. */
final class PublisherMetrics {
    private PublisherMetrics() {}

    static Metrics of(final String component, final Supplier<PublisherHealth> health) {
        final Metrics metrics = new Metrics(component);
        HealthMetrics.of(metrics, health)
                .gauge(
                        "exchange_market_data_up",
                        "1 if order books are live, and journal and Redis reachable",
                        PublisherHealth::status)
                .gauge(
                        "exchange_market_data_sequence",
                        "Sequence of the last event published",
                        PublisherHealth::sequence)
                .gauge("exchange_market_data_journal_up", "1 if a journal is read", PublisherHealth::journal)
                .gauge(
                        "exchange_market_data_journal_position",
                        "Position read up to, bytes",
                        PublisherHealth::journalPosition)
                .gauge(
                        "exchange_market_data_lag_bytes",
                        "Bytes of the recording not read yet",
                        PublisherHealth::lagBytes)
                .gauge("exchange_market_data_redis_up", "1 if Redis answers; NaN without Redis", now -> now.redis()
                        .ifConfigured())
                .gauge(
                        "exchange_market_data_receivers",
                        "Receivers of the feed; a gateway with level 3 subscribers counts twice",
                        PublisherHealth::receivers)
                .states(
                        "exchange_market_data_role",
                        "1 for the publisher's current role: only the active one writes to Redis",
                        PublisherHealth::role,
                        "ACTIVE",
                        "STANDBY");
        return metrics;
    }
}
