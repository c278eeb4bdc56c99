package io.unidatum.exchange.marketdata;

import io.aeron.Aeron;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the event journal and publishes market data: the SBE feed over Aeron, and Redis. Serves {@code /health}.
 *
 * <p>Launch and close it from one thread; the other methods are thread safe.
 */
public final class MarketDataPublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MarketDataPublisher.class);
    private static final String COMPONENT = "market-data";

    /**
     * The media driver's pause after work. Tickers and Redis have longer intervals anyway, and waking for every frame
     * would take CPU time from the gateways' books and trades.
     */
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final MarketDataAgent agent;
    private final RedisWriter redis;
    private final ClientDriver driver;
    private final Aeron aeron;
    private final AgentRunner runner;
    private final Metrics metrics = PublisherMetrics.of(COMPONENT, this::health);
    private final StatusServer statusServer;

    private MarketDataPublisher(final MarketDataContext context) throws IOException {
        final ClientDriverContext driverContext = context.driverContext();
        driverContext.restNs = REST_NS;
        driver = ClientDriver.launch(driverContext);
        Aeron connected = null;
        try {
            connected = Aeron.connect(new Aeron.Context()
                    .epochClock(ProcessClock.INSTANCE)
                    .aeronDirectoryName(driver.aeronDirectoryName())
                    // The client only publishes, so its conductor has nothing urgent to do.
                    .idleSleepDurationNs(TimeUnit.MILLISECONDS.toNanos(250))
                    .errorHandler(MarketDataPublisher::onError));
            final String channel = Feed.channel(context.bindHost, context.feedPort);
            final Feed feed = new Feed(
                    connected.addExclusivePublication(channel, FeedLayout.STREAM_ID),
                    new OrderFeed(connected.addExclusivePublication(channel, FeedLayout.ORDERS_STREAM_ID)),
                    new ReceiverCount(connected.countersReader(), context.bindHost + ":" + context.feedPort),
                    TimeUnit.MILLISECONDS.toNanos(context.tickerIntervalMs));
            final RedisMailbox mailbox = new RedisMailbox();
            aeron = connected;
            agent = new MarketDataAgent(context, driver.aeronDirectoryName(), feed, mailbox);
            redis = new RedisWriter(
                    context, mailbox, () -> agent.state() == PublisherState.LIVE ? agent.sequence() : -1);
            runner = new AgentRunner(driver.idle(), MarketDataPublisher::onError, null, agent);
            statusServer = StatusServer.launch(context.bindHost, context.statusPort, COMPONENT, this::health, metrics);
        } catch (final IOException | RuntimeException ex) {
            CloseHelper.quietCloseAll(connected, driver, metrics);
            throw ex;
        }
        redis.start();
        AgentRunner.startOnThread(runner);
    }

    /**
     * Starts publishing. Neither the cluster nor Redis need be up.
     *
     * @throws IOException if the status port cannot be bound.
     * @throws IllegalArgumentException if the context is not valid.
     */
    public static MarketDataPublisher launch(final MarketDataContext context) throws IOException {
        context.conclude();
        return new MarketDataPublisher(context);
    }

    /** The TCP port of {@code /health}. */
    public int statusPort() {
        return statusServer.port();
    }

    /** Returns the fields of the {@code /health} response, except for the component name. */
    public PublisherHealth health() {
        final JournalReaderStatus reader = agent.readerStatus();
        final PublisherState state = agent.state();
        final boolean connected = reader != null && reader.connected();
        final boolean isHealthy = state == PublisherState.LIVE && connected && redis.status() != HealthStatus.DOWN;
        return new PublisherHealth(
                state == PublisherState.FAILED ? HealthStatus.DOWN : HealthStatus.upOrDegraded(isHealthy),
                state.name().toLowerCase(Locale.ROOT),
                agent.sequence(),
                HealthStatus.upOrDown(connected),
                connected && !reader.memberIds().isEmpty() ? reader.memberIds().get(0) : null,
                reader == null ? 0 : reader.point().position(),
                reader == null ? -1 : reader.lagBytes(),
                redis.status(),
                redis.isActive() ? "ACTIVE" : "STANDBY",
                agent.receivers(),
                EncodingVersions.LAST,
                agent.problem());
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(statusServer, runner, redis, aeron, driver, metrics);
    }

    private static void onError(final Throwable thrown) {
        LOG.error("market data failed", thrown);
    }
}
