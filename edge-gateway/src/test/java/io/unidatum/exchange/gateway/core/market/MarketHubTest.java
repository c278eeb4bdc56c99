package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the books that clients build from the hub's messages with a reference book. */
class MarketHubTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long ONE = 100_000_000L;
    private static final InstrumentInfo DEC_USD =
            TestInstruments.listed(1, "DEC/USD", 1, 2, "DEC", "USD", 1, 1, 1, 1, InstrumentStatus.OPEN, 0);

    private final MarketHub hub = TestHubs.withoutOrders();
    private final MarketResponses answers = new MarketResponses(hub);
    private final TreeMap<Long, Long> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<Long, Long> asks = new TreeMap<>();
    private long sequence;

    @Test
    void shouldKeepClientsOfEveryDepthExactWithoutAGap() {
        final Random random = new Random(3_001);
        for (int i = 0; i < 200; i++) {
            change(random);
        }
        hub.onMessages(List.of(snapshot()));
        final List<Client> clients = new ArrayList<>();
        for (final int depth : new int[] {1, 2, 7, 20, 1000}) {
            final Client client = new Client(depth);
            hub.subscribe(client, Channel.ORDERBOOK, DEC_USD, depth, null);
            clients.add(client);
        }
        for (int i = 0; i < 2_000; i++) {
            final List<FeedMessage> batch = new ArrayList<>();
            for (int n = random.nextInt(3); n >= 0; n--) {
                // Occasionally simulate lost updates by sending a snapshot instead.
                batch.add(random.nextInt(50) == 0 ? changeAndSnapshot(random) : change(random));
            }
            hub.onMessages(batch);
            clients.forEach(client -> client.expect(bids, asks, sequence));
        }
        clients.forEach(client -> assertThat(client.snapshots).isEqualTo(1));
    }

    @Test
    void shouldKeepTheBookExactWhenAListenerFails() {
        final Random random = new Random(5);
        hub.onMessages(List.of(changeAndSnapshot(random)));
        final Client client = new Client(5);
        hub.subscribe(client, Channel.ORDERBOOK, DEC_USD, 5, null);
        hub.listen((market, message) -> {
            throw new IllegalStateException("the listener has failed");
        });

        hub.onMessages(List.of(change(random), change(random), change(random)));

        client.expect(bids, asks, sequence);
    }

    @Test
    void shouldSendASlowClientNothingUntilThereIsRoomAndThenASnapshot() {
        final Random random = new Random(5);
        hub.onMessages(List.of(changeAndSnapshot(random)));
        final Client slow = new Client(5);
        final Subscription subscription = hub.subscribe(slow, Channel.ORDERBOOK, DEC_USD, 5, null);
        slow.writable = false;
        final int before = slow.messages;
        for (int i = 0; i < 500; i++) {
            hub.onMessages(List.of(change(random)));
        }
        assertThat(slow.messages).isEqualTo(before);

        slow.writable = true;
        hub.onMessages(List.of(change(random)));
        assertThat(slow.messages).as("no update with a gap before it").isEqualTo(before);
        subscription.catchUp();
        slow.expect(bids, asks, sequence);
        hub.onMessages(List.of(change(random)));
        slow.expect(bids, asks, sequence);
        assertThat(slow.snapshots).isEqualTo(2);
    }

    @Test
    void shouldServeEachSubscriptionOfAClientThatHasRoomForOnlyOneSnapshotAtATime() {
        final Random random = new Random(5);
        hub.onMessages(List.of(changeAndSnapshot(random)));
        final List<String> snapshots = new ArrayList<>();
        final AtomicBoolean hasRoom = new AtomicBoolean();
        final MarketListener slow = new MarketListener() {
            @Override
            public boolean isWritable() {
                return hasRoom.get();
            }

            @Override
            public void send(final MarketMessage message) {
                hasRoom.set(false);
                snapshots.add(message.json());
            }

            @Override
            public void encode(final MarketMessage message) {
                message.json();
            }
        };
        final List<Subscription> subscriptions = Stream.of(Channel.ORDERBOOK, Channel.TRADES, Channel.TICKER)
                .map(channel -> hub.subscribe(slow, channel, DEC_USD, 5, null))
                .toList();

        for (int round = 0; round < subscriptions.size(); round++) {
            hub.onMessages(List.of(change(random)));
            hasRoom.set(true);
            Subscription.catchUp(subscriptions.stream());
        }

        assertThat(snapshots).filteredOn(text -> text.contains("subscribed")).hasSize(3);
    }

    @Test
    void shouldConfirmASubscriptionOnlyWhenTheBookIsKnown() {
        final Client early = new Client(5);
        final Subscription subscription = hub.subscribe(early, Channel.ORDERBOOK, DEC_USD, 5, null);
        assertThat(subscription.isActive()).isFalse();
        assertThat(early.messages).isZero();

        hub.onMessages(List.of(changeAndSnapshot(new Random(1))));

        assertThat(subscription.isActive()).isTrue();
        assertThat(early.types).containsExactly("orderbook", "subscribed");
        subscription.end();
        hub.onMessages(List.of(change(new Random(2))));
        assertThat(early.messages).isEqualTo(2);
    }

    @Test
    void shouldServeTradesNewestFirstOverRest() throws IOException {
        hub.onMessages(List.of(changeAndSnapshot(new Random(1))));
        for (int i = 1; i <= 1_200; i++) {
            hub.onMessages(List.of(new FeedMessage.Trade(1, i, i, i * ONE, ONE, Side.BUY, i)));
        }
        final JsonNode trades = answers.trades(DEC_USD, 3).get("trades");
        assertThat(trades).hasSize(3);
        assertThat(trades.get(0).get("trade_id").asText()).isEqualTo("1200");
        assertThat(JSON.readTree(Json.text(answers.trades(DEC_USD, 2_000))).get("trades"))
                .hasSize(MarketHub.MAX_TRADES);
    }

    @Test
    void shouldAddTradesFromBeforeStartup() {
        assertThat(hub.lastUnknownTrade(DEC_USD, 3)).as("no book yet").isZero();
        sequence = 100;
        hub.onMessages(List.of(snapshot(), trade(95), trade(98)));
        assertThat(hub.lastUnknownTrade(DEC_USD, 2)).isZero();
        assertThat(hub.lastUnknownTrade(DEC_USD, 3)).isEqualTo(94);

        // A new trade arrives on the feed while the database query is running.
        hub.onMessages(List.of(trade(101)));
        hub.addPastTrades(DEC_USD, List.of(trade(95), trade(94), trade(7)));

        final JsonNode trades = answers.trades(DEC_USD, 500).get("trades");
        assertThat(trades.findValuesAsText("trade_id")).containsExactly("101", "98", "95", "94", "7");
        assertThat(hub.lastUnknownTrade(DEC_USD, 500)).as("there are no more").isZero();
    }

    @Test
    void shouldNameMissingTradesAndLeaveThemToTheDatabase() {
        sequence = 100;
        final Client reader = new Client(0);
        hub.onMessages(List.of(snapshot(), trade(95), trade(98)));
        hub.subscribe(reader, Channel.TRADES, DEC_USD, 0, null);
        hub.onMessages(List.of(new FeedMessage.Restart(1, ONE, List.of()), trade(110), trade(111)));

        assertThat(reader.last.get("missing_after").asLong()).isEqualTo(100);
        assertThat(reader.last.get("trades").findValuesAsText("trade_id")).containsExactly("110", "111");
        assertThat(hub.lastUnknownTrade(DEC_USD, 3)).isEqualTo(109);

        hub.onMessages(List.of(trade(112)));
        assertThat(reader.last.has("missing_after")).isFalse();
    }

    @Test
    void shouldSendTheTradesBeforeAGapThatArrivesInTheSameBatch() {
        final Client reader = new Client(0);
        hub.onMessages(List.of(snapshot(), trade(1)));
        hub.subscribe(reader, Channel.TRADES, DEC_USD, 0, null);

        sequence = 2;
        hub.onMessages(List.of(trade(2), snapshot(), new FeedMessage.Restart(1, ONE, List.of()), trade(9)));

        assertThat(reader.tradeIds).containsExactly("1", "2", "9");
        assertThat(reader.last.get("missing_after").asLong()).isEqualTo(2);
    }

    @Test
    void shouldServeBooksWithoutAPublisherButNoTickerOfTradesThatItHasNotSeen() {
        hub.onMessages(List.of(new FeedMessage.Restart(1, ONE, List.of()), snapshot()));
        final Client reader = new Client(0);
        hub.subscribe(reader, Channel.TICKER, DEC_USD, 0, null);

        assertThat(answers.book(DEC_USD, 5).has("stale")).isFalse();
        assertThatThrownBy(() -> answers.ticker(DEC_USD)).hasMessageContaining("MARKET_DATA_UNAVAILABLE");
        assertThat(reader.types).isEmpty();

        hub.onMessages(List.of(new FeedMessage.Ticker(
                1,
                0,
                0,
                0,
                0,
                0,
                0,
                ONE,
                ONE,
                ONE,
                ONE,
                ONE,
                BigInteger.ONE,
                BigInteger.ONE,
                1,
                InstrumentStatus.OPEN)));
        assertThat(reader.types).containsExactly("ticker", "subscribed");
        assertThat(answers.ticker(DEC_USD).path("stale").asBoolean())
                .as("no heartbeat yet")
                .isTrue();
        hub.onMessages(List.of(new FeedMessage.Heartbeat(0, 0)));
        assertThat(answers.ticker(DEC_USD).has("stale")).isFalse();
    }

    @Test
    void shouldNotDescribeAMarketAsNeverTradedWhenNoPublisherReportsItsFirstTrade() {
        hub.onMessages(List.of(new FeedMessage.Restart(1, 0, List.of()), snapshot()));
        assertThat(answers.ticker(DEC_USD).get("last_price").isNull()).isTrue();

        hub.onMessages(List.of(trade(1)));
        assertThatThrownBy(() -> answers.ticker(DEC_USD)).hasMessageContaining("MARKET_DATA_UNAVAILABLE");
        assertThatThrownBy(() -> answers.tickers(List.of(DEC_USD))).hasMessageContaining("MARKET_DATA_UNAVAILABLE");
        assertThat(answers.bestPrices(List.of(DEC_USD))).hasSize(1);

        hub.onMessages(List.of(new FeedMessage.Ticker(
                1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, BigInteger.ZERO, BigInteger.ZERO, 0, InstrumentStatus.OPEN)));
        assertThatThrownBy(() -> answers.ticker(DEC_USD))
                .as("the last ticker of a publisher that stopped before the trade")
                .hasMessageContaining("MARKET_DATA_UNAVAILABLE");
    }

    @Test
    void shouldServeTheTickerWhileARunningPublisherIsAboutToReportTheFirstTrade() {
        hub.onMessages(List.of(new FeedMessage.Restart(1, 0, List.of()), snapshot(), trade(1)));
        hub.onMessages(List.of(new FeedMessage.Heartbeat(0, 0)));

        assertThat(answers.ticker(DEC_USD).has("stale")).isFalse();
    }

    @Test
    void shouldTrackTheSequenceFromWhichItsTradesAreComplete() {
        hub.onMessages(List.of(new FeedMessage.Progress(40), new FeedMessage.Restart(1, 0, List.of()), snapshot()));
        for (int i = 1; i <= MarketHub.MAX_TRADES; i++) {
            hub.onMessages(List.of(new FeedMessage.Progress(100 + i), trade(i)));
        }
        assertThat(hub.recentTrades(DEC_USD).completeFrom()).isEqualTo(40);

        hub.onMessages(List.of(new FeedMessage.Progress(5_000), trade(2_000)));
        assertThat(hub.recentTrades(DEC_USD).completeFrom())
                .as("the first trade is gone")
                .isEqualTo(101);
    }

    private static FeedMessage.Trade trade(final long sequence) {
        return new FeedMessage.Trade(1, sequence, sequence, ONE, ONE, Side.BUY, sequence);
    }

    private FeedMessage change(final Random random) {
        final boolean buy = random.nextBoolean();
        final long price = (buy ? 1_000 - random.nextInt(40) : 1_001 + random.nextInt(40)) * ONE;
        final long quantity = random.nextInt(3) * ONE;
        final TreeMap<Long, Long> side = buy ? bids : asks;
        if (quantity == 0) {
            side.remove(price);
        } else {
            side.put(price, quantity);
        }
        sequence++;
        final FeedMessage.Levels changed = levels(price, quantity);
        return new FeedMessage.Update(
                1, sequence, sequence, InstrumentStatus.OPEN, buy ? changed : levels(), buy ? levels() : changed);
    }

    private FeedMessage changeAndSnapshot(final Random random) {
        change(random);
        return snapshot();
    }

    private FeedMessage snapshot() {
        return new FeedMessage.Book(1, sequence, sequence, InstrumentStatus.OPEN, levels(bids), levels(asks));
    }

    private static FeedMessage.Levels levels(final Map<Long, Long> side) {
        return new FeedMessage.Levels(
                side.keySet().stream().mapToLong(Long::longValue).toArray(),
                side.values().stream().mapToLong(Long::longValue).toArray());
    }

    private static FeedMessage.Levels levels(final long... pricesAndQuantities) {
        final int count = pricesAndQuantities.length / 2;
        final FeedMessage.Levels levels = new FeedMessage.Levels(new long[count], new long[count]);
        for (int i = 0; i < count; i++) {
            levels.prices()[i] = pricesAndQuantities[2 * i];
            levels.quantities()[i] = pricesAndQuantities[2 * i + 1];
        }
        return levels;
    }

    private static final class Client implements MarketListener {
        private final int depth;
        private final Map<String, String> bids = new TreeMap<>();
        private final Map<String, String> asks = new TreeMap<>();
        private final List<String> types = new ArrayList<>();
        private final List<String> tradeIds = new ArrayList<>();
        private boolean writable = true;
        private int messages;
        private int snapshots;
        private long sequence;
        private JsonNode last;

        private Client(final int depth) {
            this.depth = depth;
        }

        @Override
        public boolean isWritable() {
            return writable;
        }

        @Override
        public void send(final MarketMessage message) {
            try {
                take(JSON.readTree(message.json()));
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }

        @Override
        public void encode(final MarketMessage message) {
            message.json();
        }

        private void take(final JsonNode message) {
            messages++;
            last = message;
            tradeIds.addAll(message.findValuesAsText("trade_id"));
            types.add(message.get("type").asText());
            if (!"orderbook".equals(message.get("type").asText())) {
                return;
            }
            if (message.get("snapshot").asBoolean()) {
                snapshots++;
                bids.clear();
                asks.clear();
            } else {
                assertThat(message.get("previous_sequence").asLong()).isEqualTo(sequence);
            }
            sequence = message.get("sequence").asLong();
            change(bids, message.get("bids"));
            change(asks, message.get("asks"));
        }

        private static void change(final Map<String, String> side, final JsonNode levels) {
            for (final JsonNode level : levels) {
                if ("0".equals(level.get(1).asText())) {
                    assertThat(side.remove(level.get(0).asText())).isNotNull();
                } else {
                    side.put(level.get(0).asText(), level.get(1).asText());
                }
            }
        }

        private void expect(final Map<Long, Long> trueBids, final Map<Long, Long> trueAsks, final long trueSequence) {
            assertThat(sequence).isEqualTo(trueSequence);
            assertThat(bids).isEqualTo(top(trueBids));
            assertThat(asks).isEqualTo(top(trueAsks));
        }

        private Map<String, String> top(final Map<Long, Long> side) {
            final Map<String, String> top = new TreeMap<>();
            side.entrySet().stream()
                    .limit(depth)
                    .forEach(level -> top.put(Amounts.text(level.getKey()), Amounts.text(level.getValue())));
            return top;
        }
    }
}
