package io.unidatum.exchange.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.RedisException;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.ListingChangedEncoder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@Slow
class RedisStoreTest implements PublishedMarketListener {
    private static final String SYMBOL = "DEC/USD";
    private static final String PASSWORD = "not-a-secret";
    private static final long TIME = 1_790_000_040_000_000_000L;
    private static final JournalPoint POINT = new JournalPoint(77, 4096, -5L);

    private static RedisRig redis;

    private final MarketDataContext context = context(PASSWORD);
    private final RedisImager imager = new RedisImager(2);
    private final PublishedMarkets markets = new PublishedMarkets(this);
    private final PublishedMarket market = markets.add(1, SYMBOL);
    private RedisStore store;

    @BeforeAll
    static void startRedis() {
        redis = new RedisRig(PASSWORD);
    }

    @AfterAll
    static void stopRedis() {
        redis.close();
    }

    @BeforeEach
    void connect() {
        store = RedisStore.connect(context);
        assertThat(store.lead(POINT.sequence(), 0)).isTrue();
        market.changeLevel(Side.BUY, 100 * Decimal8.ONE, 3 * Decimal8.ONE, 1);
        market.changeLevel(Side.BUY, 99 * Decimal8.ONE, 5 * Decimal8.ONE, 2);
        market.changeLevel(Side.BUY, 98 * Decimal8.ONE, 7 * Decimal8.ONE, 3);
        market.changeLevel(Side.SELL, 101 * Decimal8.ONE + 50, Decimal8.ONE / 2, 1);
        market.onBookEvent(1, TIME);
    }

    @AfterEach
    void close() {
        store.close();
        redis.commands().aclSetuser("default", AclSetuserArgs.Builder.allCommands());
        redis.commands().flushall();
    }

    @Test
    void writesTheDocumentedKeys() {
        trade(2, 1, 100);
        write(true);

        assertThat(redis.commands().get("md:book:DEC/USD"))
                .isEqualTo("{\"symbol\":\"DEC/USD\",\"sequence\":2,\"time\":\"2026-09-21T14:14:00.000000Z\","
                        + "\"status\":\"open\",\"status_until\":null,\"listing\":\"listed\","
                        + "\"bids\":[[\"100\",\"3\",1],[\"99\",\"5\",2]],"
                        + "\"asks\":[[\"101.0000005\",\"0.5\",1]]}");
        assertThat(redis.commands().get("md:ticker:DEC/USD"))
                .isEqualTo("{\"symbol\":\"DEC/USD\",\"sequence\":2,\"time\":\"2026-09-21T14:14:00.000000Z\","
                        + "\"status\":\"open\",\"status_until\":null,\"listing\":\"listed\","
                        + "\"best_bid\":\"100\",\"best_bid_quantity\":\"3\","
                        + "\"best_ask\":\"101.0000005\",\"best_ask_quantity\":\"0.5\",\"last_price\":\"100\","
                        + "\"last_quantity\":\"2\",\"open\":\"100\",\"high\":\"100\",\"low\":\"100\",\"volume\":\"2\","
                        + "\"quote_volume\":\"200\",\"trade_count\":1}");
        assertThat(redis.commands().lrange("md:trades:DEC/USD", 0, -1))
                .containsExactly("{\"trade_id\":\"1\",\"symbol\":\"DEC/USD\",\"price\":\"100\",\"quantity\":\"2\","
                        + "\"side\":\"sell\",\"sequence\":2,\"time\":\"2026-09-21T14:14:00.000000Z\","
                        + "\"kind\":\"auction\"}");
        assertThat(redis.commands().hgetall("md:minutes:DEC/USD"))
                .containsOnly(Map.entry("29833334", "100,100,100,100,2,200,1"));
        assertThat(redis.commands().hgetall("md:status"))
                .containsEntry("sequence", "77")
                .containsEntry("position", "4096")
                .containsEntry("chain_hash", "fffffffffffffffb")
                .containsEntry("symbols", "DEC/USD");
    }

    @Test
    void listsTheNewestTradesFirstAndNoMoreThanAHundred() {
        write(true);
        for (int i = 0; i < 150; i++) {
            trade(2 + i, 1 + i, 100 + i);
            write(false);
        }
        final List<String> trades = redis.commands().lrange("md:trades:DEC/USD", 0, -1);
        assertThat(trades).hasSize(100);
        assertThat(RedisDocuments.parseTrade(trades.get(0)).tradeId()).isEqualTo(150);
        assertThat(RedisDocuments.parseTrade(trades.get(99)).tradeId()).isEqualTo(51);
    }

    @Test
    void worksAsAUserWithTheDocumentedPermissions() throws IOException {
        final String manual = Files.readString(Path.of("../docs/operators/redis.md"));
        final String rules = manual.lines()
                .filter(line -> line.startsWith("ACL SETUSER exchange "))
                .findFirst()
                .orElseThrow();
        final CommandArgs<String, String> arguments = new CommandArgs<>(StringCodec.UTF8);
        List.of(rules.substring("ACL ".length()).split(" ")).forEach(arguments::add);
        redis.commands().dispatch(CommandType.ACL, new StatusOutput<>(StringCodec.UTF8), arguments);
        store.close();
        redis.commands().flushall();
        context.redis = context.redis.withLogin("exchange", "PASSWORD");
        store = RedisStore.connect(context);

        assertThat(store.lead(POINT.sequence(), 0)).isTrue();
        loadsTheStoredMarkets();

        assertThat(redis.commands().clientList()).contains("user=exchange");
        assertThat(redis.commands().aclLog()).noneMatch(denied -> "exchange".equals(denied.get("username")));
    }

    @Test
    void loadsTheStoredMarkets() {
        trade(2, 1, 100);
        trade(3, 2, 103);
        write(true);

        final SavedTrades kept = store.load().orElseThrow();

        assertThat(kept.point()).isEqualTo(POINT);
        final SavedTrades.SavedMarket keptMarket = kept.markets().get(SYMBOL);
        final List<LastTrade> newestFirst = market.tradesAfter(0, 10);
        assertThat(keptMarket.trades()).isEqualTo(newestFirst);
        assertThat(keptMarket.minutes()).containsExactly(market.window().minute(29_833_334));
    }

    @Test
    void hidesADelistedMarketButKeepsItsTrades() {
        trade(2, 1, 100);
        write(true);
        final UnsafeBuffer event = new UnsafeBuffer(new byte[ListingChangedEncoder.BLOCK_LENGTH]);
        new ListingChangedEncoder()
                .wrap(event, 0)
                .instrumentId(1)
                .instrumentSequence(3)
                .listing(ListingState.DELISTED);

        markets.onEvent(
                78,
                TIME,
                ListingChangedEncoder.TEMPLATE_ID,
                event,
                0,
                event.capacity(),
                ListingChangedEncoder.SCHEMA_VERSION);
        write(false);

        assertThat(redis.commands().hgetall("md:status"))
                .containsEntry("symbols", "")
                .containsEntry("delisted_symbols", SYMBOL);
        assertThat(redis.commands().get("md:ticker:DEC/USD")).contains("\"listing\":\"delisted\"");
        assertThat(store.load().orElseThrow().markets().get(SYMBOL).trades()).hasSize(1);
    }

    @Test
    void restoresTheTradesOfAMarketThatIsNewerThanTheStateImage() {
        trade(2, 1, 100);
        write(true);

        final PublishedMarkets restarted = new PublishedMarkets(this);
        restarted.restoreTrades(store.load().orElseThrow());
        final PublishedMarket created = restarted.add(1, SYMBOL);

        assertThat(created.tradesAfter(0, 10)).hasSize(1).isEqualTo(market.tradesAfter(0, 10));
        assertThat(created.window().summary()).isEqualTo(market.window().summary());
    }

    @Test
    void dropsMinutesThatAreOlderThanADay() {
        trade(2, 1, 100);
        write(true);
        market.window().advance(29_833_334 + TradeWindow.MINUTES - 1);
        write(false);
        assertThat(redis.commands().hlen("md:minutes:DEC/USD")).isEqualTo(1);
        market.window().advance(29_833_334 + TradeWindow.MINUTES);
        write(false);
        assertThat(redis.commands().hlen("md:minutes:DEC/USD")).isZero();
        assertThat(redis.commands().get("md:ticker:DEC/USD")).contains("\"trade_count\":0", "\"open\":\"100\"");
    }

    @Test
    void restoresThePriceBeforeTheWindowThoughItsTradeIsNoLongerListed() {
        tradeTwoDaysAgo(3_000);
        for (int i = 0; i < RedisImager.LISTED_TRADES; i++) {
            trade(3 + i, 2 + i, 1_500);
        }
        write(true);

        assertThat(restartedWindow()).isEqualTo(market.window().summary());
        assertThat(restartedWindow().open()).isEqualTo(3_000 * Decimal8.ONE);
    }

    @Test
    void findsThePriceBeforeTheWindowInWhatAnOlderPublisherSaved() {
        tradeTwoDaysAgo(3_000);
        trade(3, 2, 1_500);
        write(true);
        redis.commands().set("md:ticker:DEC/USD", "{\"last_price\":\"1500\",\"open\":\"1500\"}");
        assertThat(restartedWindow().open()).isEqualTo(3_000 * Decimal8.ONE);

        redis.commands().del("md:trades:DEC/USD", "md:minutes:DEC/USD");
        redis.commands().set("md:ticker:DEC/USD", "{\"last_price\":\"1500\",\"open\":null}");
        assertThat(restartedWindow().open()).isEqualTo(1_500 * Decimal8.ONE);
    }

    @Test
    void opensAtTheLastPriceOfTheStateImageIfNoTradeIsKnown() {
        market.keepTrade(new LastTrade(2, 1, 104, 1, Side.SELL, TIME, TradeKind.CONTINUOUS));

        markets.skipTradesTo(POINT.sequence());

        assertThat(market.window().summary().open()).isEqualTo(104);
    }

    @Test
    void loadsNothingFromARedisThatIsEmptyOrHoldsSomethingElse() {
        assertThat(store.load()).isEmpty();
        redis.commands().hset("md:status", "symbols", "DEC/USD");
        assertThat(store.load()).isEmpty();
    }

    @Test
    void repairsCorruptedKeys() {
        redis.commands().set("md:trades:DEC/USD", "spoilt");
        redis.commands().lpush("md:minutes:DEC/USD", "spoilt");
        trade(2, 1, 100);
        write(true);
        assertThat(store.load().orElseThrow().markets().get(SYMBOL).trades()).hasSize(1);
    }

    @Test
    void throwsWhenRedisRefusesAWrite() {
        write(true);
        redis.commands().set("md:minutes:DEC/USD", "spoilt");
        trade(2, 1, 100);
        assertThatThrownBy(() -> write(false)).isInstanceOf(RedisException.class);
    }

    private MarketDataContext context(final String password) {
        final MarketDataContext settings = new MarketDataContext();
        settings.redis = RedisAddress.of("127.0.0.1", redis.port()).withLogin("", password);
        settings.takeOverMs = 600_000;
        return settings;
    }

    @Test
    void announcesTheTradesOfAMarketThatThePreviousPublisherNeverWrote() {
        store.write(imager.image(new PublishedMarkets(this), true, POINT, TIME), TIME);
        store.yield();
        trade(2, 1, 100);

        final List<String> announced = new CopyOnWriteArrayList<>();
        try (var subscriber = redis.client().connectPubSub();
                RedisStore standby = RedisStore.connect(context)) {
            subscriber.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(final String channel, final String message) {
                    announced.add(channel);
                }
            });
            subscriber.sync().subscribe("md.trades.DEC/USD", "md.status");
            assertThat(standby.lead(POINT.sequence(), 0)).isTrue();
            standby.write(imager.image(markets, true, POINT, TIME), TIME);
            await().until(() -> announced.contains("md.status"));
        }
        assertThat(announced).containsExactly("md.trades.DEC/USD", "md.status");
    }

    @Test
    void doesNotTakeOverWithoutKnowingWhichTradesWereAnnounced() {
        write(true);
        store.yield();
        redis.commands().aclSetuser("default", AclSetuserArgs.Builder.removeCommand(CommandType.LINDEX));

        assertThatThrownBy(() -> store.lead(POINT.sequence(), 1)).isInstanceOf(RedisException.class);
    }

    @Test
    void takesOverAlthoughTheListOfTradesHasAnotherType() {
        write(true);
        store.yield();
        redis.commands().set("md:trades:DEC/USD", "spoilt");

        assertThat(store.lead(POINT.sequence(), 1)).isTrue();
    }

    @Test
    void rewritesManyMarketsInSlicesAndKeepsThemRestorableMeanwhile() {
        for (int id = 2; id <= 20; id++) {
            final TradeWindow window = markets.add(id, "M" + id).window();
            for (int minute = 0; minute < TradeWindow.MINUTES; minute++) {
                window.onTrade(TIME - TimeUnit.MINUTES.toNanos(minute), 1, 1, 1);
            }
        }
        write(true);
        assertThat(redis.commands().exists("md:minutes:M20")).isZero();
        assertThat(store.load()).isEmpty();
        assertThat(imager.hasChanges(markets)).isTrue();
        write(false);
        assertThat(imager.hasChanges(markets)).isFalse();

        store.yield();
        final JournalPoint later = new JournalPoint(99, 8192, 3);
        assertThat(store.lead(later.sequence(), 1)).isTrue();
        store.write(imager.image(markets, true, later, TIME), TIME);
        assertThat(redis.commands().hget("md:status", "sequence")).isEqualTo("99");
        assertThat(store.load().orElseThrow().point()).isEqualTo(POINT);

        store.write(imager.image(markets, false, later, TIME), TIME);
        final SavedTrades saved = store.load().orElseThrow();
        assertThat(saved.point()).isEqualTo(later);
        assertThat(saved.markets().get("M20").minutes()).hasSize(TradeWindow.MINUTES);
    }

    @Test
    void refusesAWrongPassword() {
        assertThatThrownBy(() -> RedisStore.connect(context("wrong"))).isInstanceOf(RedisException.class);
    }

    @Test
    void writesNothingAfterAnotherPublisherHasTakenItsPlace() {
        trade(2, 1, 100);
        assertThat(write(true)).isTrue();
        try (RedisStore standby = RedisStore.connect(context)) {
            assertThat(standby.lead(POINT.sequence(), 0)).isFalse();
            // Simulate the expiry of a paused writer's lease.
            redis.commands().del("md:writer");
            assertThat(standby.lead(POINT.sequence(), 1)).isTrue();
            final RedisImage stale = imager.image(markets, true, POINT, TIME);
            trade(3, 2, 100);
            assertThat(standby.write(imager.image(markets, true, POINT, TIME), TIME))
                    .isTrue();

            assertThat(store.write(stale, TIME)).isFalse();

            assertThat(redis.commands().lrange("md:trades:DEC/USD", 0, -1)).hasSize(2);
            assertThat(store.lead(POINT.sequence(), 2)).isFalse();
            standby.yield();
            assertThat(store.lead(POINT.sequence(), 3)).isTrue();
        }
    }

    @Test
    void replacesAStalledWriterButNeverFromAnEarlierSequence() {
        write(true);
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(context.takeOverMs);
        try (RedisStore standby = RedisStore.connect(context)) {
            assertThat(standby.lead(POINT.sequence() + 1, 0)).isFalse();
            assertThat(standby.lead(POINT.sequence() + 2, timeoutNs)).isFalse();
            assertThat(standby.lead(POINT.sequence() + 3, timeoutNs + 1)).isTrue();
            assertThat(write(true)).isFalse();
            standby.yield();
            assertThat(store.lead(POINT.sequence() - 1, 0)).as("behind").isFalse();
            assertThat(store.lead(POINT.sequence(), 1)).isTrue();
        }
    }

    @Override
    public void onTrade(final PublishedMarket traded, final LastTrade trade) {}

    @Override
    public boolean onBookChange(final PublishedMarket changed) {
        return true;
    }

    private void trade(final long sequence, final long tradeId, final long price) {
        market.onBookEvent(sequence, TIME);
        market.addTrade(
                new LastTrade(
                        sequence, tradeId, price * Decimal8.ONE, 2 * Decimal8.ONE, Side.SELL, TIME, TradeKind.AUCTION),
                2 * price * Decimal8.ONE);
    }

    private void tradeTwoDaysAgo(final long price) {
        final long time = TIME - TimeUnit.DAYS.toNanos(2);
        market.onBookEvent(2, time);
        market.addTrade(
                new LastTrade(2, 1, price * Decimal8.ONE, Decimal8.ONE, Side.SELL, time, TradeKind.CONTINUOUS),
                price * Decimal8.ONE);
    }

    private WindowSummary restartedWindow() {
        final PublishedMarkets restarted = new PublishedMarkets(this);
        restarted.restoreTrades(store.load().orElseThrow());
        return restarted.add(1, SYMBOL).window().summary();
    }

    private boolean write(final boolean complete) {
        return store.write(imager.image(markets, complete, POINT, TIME), TIME + TimeUnit.SECONDS.toNanos(1));
    }
}
