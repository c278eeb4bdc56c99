package io.unidatum.exchange.gateway.protocol.spotapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.Candle;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.history.FillFilter;
import io.unidatum.exchange.gateway.core.history.Page;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.market.TestHubs;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests paged market data queries against an in-memory history. */
class MarketDataTest {
    private static final FeedMessage.Levels NONE = new FeedMessage.Levels(new long[0], new long[0]);

    private final MarketHub hub = TestHubs.withoutOrders();
    private final TradeBackfiller history = new TradeBackfiller();
    private final Core core = core();
    private final MarketHistory past = new MarketHistory(core);

    private Core core() {
        final InstrumentDirectory instruments = new InstrumentDirectory();
        instruments.replace(List.of(instrument(1, "DEC/USD"), instrument(2, "NEW/USD")));
        final Markets markets = new Markets(hub, Runnable::run);
        return new Core(null, instruments, null, null, null, history, null, markets, null, null, null, null, null);
    }

    private static InstrumentInfo instrument(final int id, final String symbol) {
        return TestInstruments.listed(
                id, symbol, 1, 2, symbol.substring(0, 3), "USD", 1, 1, 1, 1, InstrumentStatus.OPEN, 0);
    }

    private static void knows(final MarketHub hub, final int instrument) {
        hub.onMessages(List.of(new FeedMessage.Book(instrument, 1, 1, InstrumentStatus.OPEN, NONE, NONE)));
    }

    private static JsonNode ask(
            final Function<Request, CompletableFuture<JsonNode>> question, final String parameters) {
        return question.apply(new Request(Parameters.of(parameters, ""), null, null, Turn.NONE, command -> {}))
                .join();
    }

    @Test
    void shouldReturnEachAggregateWholeAndOnceForAnyPageSize() {
        knows(hub, 1);
        // Create taker orders with 3, 1, 1,500, 2 and 1 fills.
        long id = 10;
        long timeNs = 1_000_000_000;
        for (final int count : new int[] {3, 1, 1_500, 2, 1}) {
            for (int i = 0; i < count; i++) {
                history.trades.add(new FeedMessage.Trade(1, id, id, 100, 1, Side.BUY, timeNs));
                id += 2;
            }
            timeNs += 1_000_000;
        }
        final List<Long> firstIds = List.of(10L, 16L, 18L, 3_018L, 3_022L);
        for (final String page : List.of("", "&startTime=0", "&fromId=0", "&fromId=10", "&endTime=9999")) {
            final JsonNode all = ask(past::aggregates, "symbol=DECUSD" + page);
            assertThat(all).as(page).extracting(row -> row.get("a").asLong()).isEqualTo(firstIds);
            assertThat(all.get(2).get("q").asText()).isEqualTo("0.00001500");
            assertThat(all.get(2).get("l").asLong()).isEqualTo(3_016);
        }
        for (int limit = 1; limit <= 4; limit++) {
            final List<Long> told = new ArrayList<>();
            JsonNode page = ask(past::aggregates, "symbol=DECUSD&fromId=1&limit=" + limit);
            while (!page.isEmpty()) {
                page.forEach(row -> told.add(row.get("a").asLong()));
                page = ask(
                        past::aggregates,
                        "symbol=DECUSD&limit=" + limit + "&fromId=" + (told.get(told.size() - 1) + 1));
            }
            assertThat(told).isEqualTo(firstIds);
        }
        final JsonNode last = ask(past::aggregates, "symbol=DECUSD&limit=2");
        assertThat(last.get(0).get("q").asText()).isEqualTo("0.00000002");
    }

    @Test
    void shouldCountCandlesFromTheStartThatIsGivenEvenIfItIsZero() {
        ask(past::candles, "symbol=DECUSD&interval=1m&limit=1&startTime=0");
        assertThat(history.candlesFromNs).isZero();
        ask(past::candles, "symbol=DECUSD&interval=1m&limit=1");
        assertThat(history.candlesFromNs).isEqualTo(TradingHistory.LATEST);
        for (final String start : List.of("1700000000000", "1700000000000000")) {
            ask(past::candles, "symbol=DECUSD&interval=1m&limit=1&startTime=" + start);
            assertThat(history.candlesFromNs).isEqualTo(1_700_000_000_000_000_000L);
        }
    }

    @Test
    void shouldLeaveOutAMarketThatIsTooNewToHaveABook() {
        final LiveMarketData present = new LiveMarketData(core);
        assertThatThrownBy(() -> ask(present::day, "")).hasMessageContaining("no market data yet");
        knows(hub, 1);
        final List<Function<Request, CompletableFuture<JsonNode>>> questions =
                List.of(present::day, present::price, present::best);
        for (final var question : questions) {
            assertThat(ask(question, "").findValuesAsText("symbol")).containsExactly("DECUSD");
            assertThat(ask(question, "symbol=DECUSD").get("symbol").asText()).isEqualTo("DECUSD");
        }
    }

    @Test
    void shouldShowNoChangeAndNoPriceOfZeroAfterADayWithoutTrades() {
        final long price = 104 * Decimal8.ONE;
        knows(hub, 1);
        hub.onMessages(List.of(new FeedMessage.Ticker(
                1,
                1,
                1,
                0,
                0,
                0,
                0,
                price,
                1,
                price,
                price,
                price,
                BigInteger.ZERO,
                BigInteger.ZERO,
                0,
                InstrumentStatus.OPEN)));

        final JsonNode ticker = ask(new LiveMarketData(core)::day, "symbol=DECUSD");

        assertThat(ticker.get("priceChange").asText()).isEqualTo("0.00000000");
        assertThat(List.of("prevClosePrice", "openPrice", "highPrice", "lowPrice", "weightedAvgPrice"))
                .allSatisfy(field -> assertThat(ticker.get(field).asText()).isEqualTo("104.00000000"));
    }

    @Test
    void shouldRefuseAListOfTickersRatherThanLeaveOutAMarketForLackOfAPublisher() {
        final LiveMarketData present = new LiveMarketData(core);
        // Only a publisher knows the ticker of a market that had traded before the gateway started.
        hub.onMessages(List.of(new FeedMessage.Restart(1, 100, List.of())));
        knows(hub, 1);
        knows(hub, 2);
        assertThatThrownBy(() -> ask(present::price, "")).hasMessageContaining("no market data yet");

        hub.onMessages(List.of(new FeedMessage.Heartbeat(0, 0)));

        assertThat(ask(present::price, "").findValuesAsText("symbol")).containsExactly("NEWUSD");
    }

    /** An in-memory list of trades, oldest first, that is queried like the database. */
    private static final class TradeBackfiller implements TradingHistory {
        private final List<FeedMessage.Trade> trades = new ArrayList<>();
        private long candlesFromNs;

        @Override
        public CompletableFuture<Page<FeedMessage.Trade>> trades(final InstrumentInfo instrument, final Span span) {
            final List<FeedMessage.Trade> found = new ArrayList<>(trades);
            found.removeIf(trade -> !span.contains(trade.tradeId(), trade.timeNs()));
            if (!span.oldestFirst()) {
                Collections.reverse(found);
            }
            final int count = Math.min(span.limit(), found.size());
            return CompletableFuture.completedFuture(
                    new Page<>(found.subList(0, count), count < found.size(), null, 0));
        }

        @Override
        public CompletableFuture<List<Candle>> candles(
                final InstrumentInfo instrument,
                final CandleInterval interval,
                final long fromNs,
                final long beforeNs,
                final int limit) {
            candlesFromNs = fromNs;
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<Page<Fill>> fills(final FillFilter filter, final long minSequence) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Page<OrderRecord>> orders(final OrderFilter filter, final long minSequence) {
            throw new UnsupportedOperationException();
        }
    }
}
