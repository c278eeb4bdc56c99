package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import java.util.function.Consumer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

/** What a {@link MarketDataPublisher} needs to know. Not thread safe; not to be changed after the launch. */
public final class MarketDataContext extends ComponentContext {
    private static final int MAX_DEPTH = FeedLayout.MAX_SNAPSHOT_LEVELS;

    @Setting(name = "MARKET_DATA_PORT", text = "UDP port of the market data feed, which gateways subscribe to")
    public int feedPort = FeedLayout.DEFAULT_PORT;

    /** For tests 0, for any free port. */
    @Setting(name = "MARKET_DATA_STATUS_PORT", text = "Port on which the publisher serves /health and /metrics")
    public int statusPort = 9051;

    /** Redis is written to once a second at least, which shows that the writer lives. */
    @Setting(
            name = "MARKET_DATA_TAKEOVER_MS",
            min = 1_500,
            allowed = "milliseconds",
            text = "How long the publisher that writes to Redis may be silent before another one takes over. Does not "
                    + "affect the feed")
    public int takeOverMs = 2_000;

    /** A server or sentinels, which may be down at any time. */
    public RedisAddress redis = RedisAddress.of("127.0.0.1", 6379);

    /** The number of levels on each side of the books in Redis. */
    public int redisBookDepth = 50;

    /** How often Redis gets what has changed. */
    public int redisIntervalMs = 100;

    /** How often the feed gets a ticker that has changed. */
    public int tickerIntervalMs = 250;

    /** What conflation and the tickers' rolling window go by. No number of the journal depends on it. */
    public EpochNanoClock clock = SystemEpochNanoClock.INSTANCE;

    /**
     * Is told once, on the publisher's thread and with a reason for an operator, that the publisher has stopped and
     * cannot go on: only a new one can. Must not close the publisher.
     */
    public Consumer<String> failureHandler = reason -> {};

    /**
     * Checks what is no setting of its own.
     *
     * @throws IllegalArgumentException that says what is wrong.
     */
    void conclude() {
        checkSettings();
        Checks.check(
                redisBookDepth >= 1 && redisBookDepth <= MAX_DEPTH,
                "depth of the books in Redis out of range 1 to " + MAX_DEPTH + ": " + redisBookDepth);
    }
}
