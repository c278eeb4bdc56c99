package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import java.util.function.Consumer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

/** Configuration for a {@link MarketDataPublisher}. Not thread safe; do not modify it after launch. */
public final class MarketDataContext extends ComponentContext {
    private static final int MAX_DEPTH = FeedLayout.MAX_SNAPSHOT_LEVELS;

    @Setting(name = "MARKET_DATA_PORT", text = "UDP port of the market data feed, which gateways subscribe to")
    public int feedPort = FeedLayout.DEFAULT_PORT;

    /** Tests use 0 to bind an ephemeral port. */
    @Setting(name = "MARKET_DATA_STATUS_PORT", text = "Port on which the publisher serves /health and /metrics")
    public int statusPort = 9051;

    /** The active publisher writes to Redis at least once per second, which serves as its heartbeat. */
    @Setting(
            name = "MARKET_DATA_TAKEOVER_MS",
            min = 1_500,
            allowed = "milliseconds",
            text = "How long the publisher that writes to Redis may be silent before another one takes over. Does not "
                    + "affect the feed")
    public int takeOverMs = 2_000;

    /** The Redis server or sentinels, or null for none. The publisher tolerates their being unavailable. */
    public RedisAddress redis = RedisAddress.of("127.0.0.1", 6379);

    /** The number of levels on each side of the books in Redis. */
    public int redisBookDepth = 50;

    /** Interval between writes of changed data to Redis. */
    public int redisIntervalMs = 100;

    /** Interval at which changed tickers are published on the feed. */
    public int tickerIntervalMs = 250;

    /** The clock for conflation and the tickers' rolling window. Values from the journal do not depend on it. */
    public EpochNanoClock clock = SystemEpochNanoClock.INSTANCE;

    /**
     * Called once, on the publisher's thread, with a human-readable reason when the publisher fails permanently and
     * must be restarted. The handler must not close the publisher.
     */
    public Consumer<String> failureHandler = reason -> {};

    /**
     * Validates the configuration.
     *
     * @throws IllegalArgumentException if a value is invalid.
     */
    void conclude() {
        checkSettings();
        Checks.check(
                redisBookDepth >= 1 && redisBookDepth <= MAX_DEPTH,
                "depth of the books in Redis out of range 1 to " + MAX_DEPTH + ": " + redisBookDepth);
    }
}
