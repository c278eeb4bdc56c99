package io.unidatum.exchange.marketdata;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestOutcome;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MarketDataPublisherTest {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String SYMBOL = "DEC/USD";
    private static final int ACCOUNTS = 4;
    private static final Pattern SEQUENCE = Pattern.compile("\"sequence\":([0-9]+)");
    private static final long CENT = Decimal8.ONE / 100;

    private static ExchangeTestCluster cluster;
    private static TestSession trader;
    private static Aeron aeron;

    private final Random random = new Random(7);
    private final int feedPort = FreePorts.basePort(1);
    private RedisRig redis;
    private MarketDataPublisher publisher;
    private FeedReceiver receiver;

    @BeforeAll
    static void startCluster() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(ACCOUNTS);
        trader = cluster.connect(cluster.gatewayKey());
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(cluster.clientAeronDirectoryName()));
    }

    @AfterAll
    static void stopCluster() {
        CloseHelper.closeAll(aeron, trader, cluster);
    }

    @BeforeEach
    void start() throws IOException {
        redis = new RedisRig("");
        publisher = launch();
        receiver = new FeedReceiver(aeron, feedPort);
        awaitPublished();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(receiver, publisher, redis);
    }

    @Test
    void publishesBooksAndTradesToFeedAndToRedis() {
        trade(200);
        awaitPublished();
        final JournalOracle oracle = oracle();
        assertThat(oracle.trades(DEC_USD)).isNotEmpty();
        assertThat(receiver.book(DEC_USD).gaps()).isZero();
        assertThat(publisher.health().toMap())
                .containsEntry("status", "UP")
                .containsEntry("redis", "UP")
                .containsEntry("journalMember", 0)
                .containsEntry("sequence", oracle.lastSequence());
    }

    @Test
    @Slow
    void continuesWithoutRedisAndRewritesEverythingAfterItsReturn() {
        trade(50);
        awaitPublished();
        redis.stop();
        await().atMost(DEADLINE)
                .until(() -> "DOWN".equals(publisher.health().toMap().get("redis")));
        trade(50);
        awaitFeed(oracle());
        assertThat(publisher.health().toMap())
                .containsEntry("status", "DEGRADED")
                .containsEntry("journal", "UP");

        redis.start();
        awaitPublished();
        await().atMost(DEADLINE).until(() -> publisher.health().status() == HealthStatus.UP);
    }

    @Test
    @Slow
    void isHealthyAndPublishesWhereNoRedisIsConfigured() throws IOException {
        trade(50);
        CloseHelper.closeAll(receiver, publisher);
        final MarketDataContext ctx = new MarketDataContext();
        ctx.members = cluster.members();
        ctx.feedPort = feedPort;
        ctx.statusPort = 0;
        ctx.redis = null;
        publisher = MarketDataPublisher.launch(ctx);
        receiver = new FeedReceiver(aeron, feedPort);

        await().atMost(DEADLINE).until(() -> publisher.health().status() == HealthStatus.UP);

        awaitFeed(oracle());
        assertThat(publisher.health().toMap())
                .containsEntry("redis", "NOT_CONFIGURED")
                .containsEntry("role", "ACTIVE");
    }

    @Test
    @Slow
    void reportsTheLossOfTheJournal() throws IOException {
        try (ExchangeTestCluster own = ExchangeTestCluster.launch(1)) {
            own.bootstrap(1);
            publisher.close();
            publisher = launch(own, feedPort);
            await().atMost(DEADLINE).until(() -> publisher.health().status() == HealthStatus.UP);

            own.stop(0);

            await().atMost(DEADLINE).until(() -> publisher.health().journal() == HealthStatus.DOWN);
            assertThat(publisher.health().status()).isEqualTo(HealthStatus.DEGRADED);
            publisher.close();
        }
    }

    @Test
    @Slow
    void sendsUpdatesToSubscribersOfRedis() {
        final List<String> channels = new ArrayList<>();
        final AtomicBoolean seen = new AtomicBoolean();
        try (var pubSub = redis.client().connectPubSub()) {
            pubSub.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(final String channel, final String message) {
                    if (message.contains(SYMBOL)) {
                        synchronized (channels) {
                            channels.add(channel);
                            seen.set(channels.containsAll(
                                    List.of("md.book.DEC/USD", "md.ticker.DEC/USD", "md.trades.DEC/USD")));
                        }
                    }
                }
            });
            pubSub.sync().subscribe("md.book.DEC/USD", "md.ticker.DEC/USD", "md.trades.DEC/USD");
            trade(50);
            await().atMost(DEADLINE).untilTrue(seen);
        }
    }

    @Test
    @Slow
    void givesTheSameBooksAndTickersAfterARestartWithAnImageAndKeptTrades() throws IOException {
        trade(100);
        cluster.takeSnapshot();
        trade(100);
        awaitPublished();
        final Map<String, String> before = redisState();
        final WindowSummary window = receiver.book(DEC_USD).window();

        restart();

        assertThat(redisState()).isEqualTo(before);
        assertThat(receiver.book(DEC_USD).window()).isEqualTo(window);
    }

    @Test
    @Slow
    void catchesUpWithTradesThatHappenedWhileItWasAwayThoughTheImageIsNewer() throws IOException {
        trade(50);
        awaitPublished();
        publisher.close();
        trade(50);
        cluster.takeSnapshot();
        publisher = launch();
        receiver.close();
        receiver = new FeedReceiver(aeron, feedPort);
        awaitPublished();
        assertWindowHoldsAllTrades();
    }

    @Test
    @Slow
    void readsTheJournalFromItsStartWhenRedisWasErasedOrBelongsToAnotherExchange() throws IOException {
        trade(50);
        cluster.takeSnapshot();
        awaitPublished();
        publisher.close();
        redis.commands().flushall();
        publisher = launch();
        receiver.close();
        receiver = new FeedReceiver(aeron, feedPort);
        awaitPublished();
        assertWindowHoldsAllTrades();

        publisher.close();
        redis.commands().hset("md:status", "chain_hash", "1234");
        publisher = launch();
        receiver.close();
        receiver = new FeedReceiver(aeron, feedPort);
        awaitPublished();
        assertWindowHoldsAllTrades();
    }

    @Test
    @Slow
    void letsOneOfTwoPublishersWriteToRedisAndSendsEachTradeOnceDuringATakeover() throws IOException {
        final List<Long> told = new CopyOnWriteArrayList<>();
        try (var pubSub = redis.client().connectPubSub();
                MarketDataPublisher standby = launch(FreePorts.basePort(1))) {
            pubSub.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(final String channel, final String message) {
                    SEQUENCE.matcher(message).results().forEach(match -> told.add(Long.parseLong(match.group(1))));
                }
            });
            pubSub.sync().subscribe("md.trades.DEC/USD");
            final long before = oracle().sequence(DEC_USD);
            await().atMost(DEADLINE).until(() -> standby.health().status() == HealthStatus.UP);
            trade(50);
            awaitPublished();
            assertThat(publisher.health().toMap()).containsEntry("role", "ACTIVE");
            assertThat(standby.health().toMap()).containsEntry("role", "STANDBY");

            publisher.close();
            trade(50);
            final String sequence = Long.toString(oracle().lastSequence());
            await().atMost(DEADLINE)
                    .until(() -> sequence.equals(redis.commands().hget("md:status", "sequence")));

            assertThat(standby.health().toMap()).containsEntry("role", "ACTIVE");
            final List<Long> traded = oracle().trades(DEC_USD).stream()
                    .map(LastTrade::instrumentSequence)
                    .filter(trade -> trade > before)
                    .toList();
            await().atMost(DEADLINE).untilAsserted(() -> assertThat(told).isEqualTo(traded));
        }
    }

    private MarketDataPublisher launch() throws IOException {
        return launch(feedPort);
    }

    private MarketDataPublisher launch(final int port) throws IOException {
        return launch(cluster, port);
    }

    private MarketDataPublisher launch(final ExchangeTestCluster source, final int port) throws IOException {
        final MarketDataContext ctx = new MarketDataContext();
        ctx.members = source.members();
        ctx.feedPort = port;
        ctx.statusPort = 0;
        ctx.redis = RedisAddress.of("127.0.0.1", redis.port());
        ctx.redisBookDepth = 1_000;
        ctx.redisIntervalMs = 20;
        ctx.tickerIntervalMs = 20;
        ctx.takeOverMs = 30_000;
        return MarketDataPublisher.launch(ctx);
    }

    private void restart() throws IOException {
        publisher.close();
        receiver.close();
        publisher = launch();
        receiver = new FeedReceiver(aeron, feedPort);
        awaitPublished();
    }

    private void trade(final int orders) {
        for (int i = 0; i < orders; i++) {
            final long account = ExchangeTestCluster.FIRST_ACCOUNT + random.nextInt(ACCOUNTS);
            final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            final TestOutcome outcome = ExchangeTestCluster.accept(
                    trader,
                    TestCommands.limitOrder(
                            account,
                            DEC_USD,
                            side,
                            (1_000 + random.nextInt(20)) * CENT,
                            (1 + random.nextInt(100)) * CENT));
            if (random.nextInt(4) == 0 && outcome.leavesQuantity() > 0) {
                ExchangeTestCluster.accept(trader, TestCommands.cancelOrder(account, outcome.orderId()));
            }
        }
    }

    private static JournalOracle oracle() {
        return new JournalOracle(cluster.journal(0));
    }

    private void awaitFeed(final JournalOracle oracle) {
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(5)).until(() -> {
            receiver.poll();
            final FeedReceiver.Book book = receiver.book(DEC_USD);
            return receiver.journalSequence() == oracle.lastSequence()
                    && book.sequence() == oracle.sequence(DEC_USD)
                    && book.tickerSequence() == book.sequence()
                    && book.window() != null;
        });
        assertThat(receiver.book(DEC_USD).bids()).containsExactlyEntriesOf(oracle.levels(DEC_USD, Side.BUY));
        assertThat(receiver.book(DEC_USD).asks()).containsExactlyEntriesOf(oracle.levels(DEC_USD, Side.SELL));
    }

    private void awaitPublished() {
        final JournalOracle oracle = oracle();
        awaitFeed(oracle);
        final String sequence = Long.toString(oracle.lastSequence());
        await().atMost(DEADLINE).until(() -> sequence.equals(redis.commands().hget("md:status", "sequence")));
        final List<LastTrade> listed = new ArrayList<>();
        for (final String trade : redis.commands().lrange("md:trades:" + SYMBOL, 0, -1)) {
            listed.add(0, withoutNanos(RedisDocuments.parseTrade(trade)));
        }
        final List<LastTrade> all = oracle.trades(DEC_USD);
        assertThat(listed)
                .isEqualTo(all.subList(Math.max(0, all.size() - 100), all.size()).stream()
                        .map(MarketDataPublisherTest::withoutNanos)
                        .toList());
        assertThat(redis.commands().get("md:book:" + SYMBOL)).contains("\"sequence\":" + oracle.sequence(DEC_USD));
        assertThat(redis.commands().get("md:ticker:" + SYMBOL)).contains("\"trade_count\":" + all.size() + "}");
    }

    private void assertWindowHoldsAllTrades() {
        final List<LastTrade> all = oracle().trades(DEC_USD);
        final WindowSummary window = receiver.book(DEC_USD).window();
        assertThat(window.tradeCount()).isEqualTo(all.size());
        assertThat(window.volume().longValueExact())
                .isEqualTo(all.stream().mapToLong(LastTrade::quantity).sum());
        assertThat(window.open()).isEqualTo(all.get(0).price());
        assertThat(receiver.book(DEC_USD).lastPrice())
                .isEqualTo(all.get(all.size() - 1).price());
    }

    private Map<String, String> redisState() {
        return Map.of(
                "book", redis.commands().get("md:book:" + SYMBOL),
                "ticker", redis.commands().get("md:ticker:" + SYMBOL),
                "trades", redis.commands().lrange("md:trades:" + SYMBOL, 0, -1).toString(),
                "minutes", new TreeMap<>(redis.commands().hgetall("md:minutes:" + SYMBOL)).toString());
    }

    private static LastTrade withoutNanos(final LastTrade trade) {
        return new LastTrade(
                trade.instrumentSequence(),
                trade.tradeId(),
                trade.price(),
                trade.quantity(),
                trade.takerSide(),
                trade.time() / 1_000 * 1_000,
                trade.kind());
    }
}
