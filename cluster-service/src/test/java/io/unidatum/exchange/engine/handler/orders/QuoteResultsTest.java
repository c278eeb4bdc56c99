package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.engine.state.trading.Quotes;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests mass quotes that report their levels, skip crossing ones, or come in a batch. */
class QuoteResultsTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @AfterEach
    void checkInvariants() {
        Invariants.check(exchange.machine.state(), "");
    }

    @Test
    void shouldMoveQuotesPastAStrangersLot() {
        quote(0, bid("99"), ask("101"));
        exchange.limit(TAKER, SELL, "0.01", "101.5");
        market.take();
        market.assertRejected(RejectReason.POST_ONLY_WOULD_TAKE, quote(OrderFlag.POST_ONLY, bid("102"), ask("104")));

        final Response response = quote(OrderFlag.SKIP_CROSSING, bid("102"), ask("104"), bid("99"), bid("101.2"));

        assertThat(results(response, 4)).containsExactly("SKIPPED 0", "PLACED 4", "KEPT 0", "PLACED 5");
        market.assertEvents(
                "cancelled 2 1 MASS_QUOTE", "accepted 4", "rested 4 1 @ 104", "accepted 5", "rested 5 1 @ 101.2");
    }

    @Test
    void shouldWithdrawTheOldQuotesIfTheNewOnesAreRefused() {
        quote(0, bid("99"), ask("101"));
        market.take();

        final Response response = quote(
                OrderFlag.SKIP_CROSSING,
                bid("99"),
                new Level(BUY, d("98"), d("1000000")),
                new Level(BUY, d("97"), d("1000000")));

        assertThat(results(response, 3)).containsOnly("REFUSED 0");
        assertThat(summary(response).refusal()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);
        market.assertEvents("cancelled 1 1 MASS_QUOTE", "cancelled 2 1 MASS_QUOTE");
    }

    @Test
    void shouldGiveARetryTheSameResultsForAllLevelsAfterARestart() {
        final Level[] levels = IntStream.range(0, Quotes.MAX)
                .mapToObj(i -> ask("1" + (10 + i)))
                .toArray(Level[]::new);
        quote(0, levels);
        levels[1] = ask("200");
        final Response first = quote(OrderFlag.REPORT_LEVELS, levels);
        final byte[] message = exchange.log.get(exchange.log.size() - 1).message();
        quote(0);
        final EngineFixture restarted = new EngineFixture();
        EngineFixture.restore(restarted.machine, exchange.snapshot());

        final Response retry = restarted.send(EngineFixture.GATEWAY, message);

        assertThat(retry.replayed()).isTrue();
        assertThat(summary(retry)).isEqualTo(summary(first));
        assertThat(results(retry, Quotes.MAX)).startsWith("KEPT 0", "PLACED 65").endsWith("KEPT 0");
    }

    @Test
    void shouldQuoteSeveralMarketsInABatch() {
        assertThat(batch(exchange))
                .containsExactly(RejectReason.NONE, RejectReason.UNKNOWN_INSTRUMENT, RejectReason.NONE);
        assertThat(exchange.responses()).extracting(Response::orderId).containsExactly(1L, 0L, 2L);
    }

    private static List<RejectReason> batch(final EngineFixture target) {
        target.trade(
                MAKER,
                c -> c.batch(Stream.of(DEC_USD, 77L, BTC_USD)
                        .map(instrument -> {
                            c.requestId++;
                            return c.massQuote(
                                    instrument, OrderFlag.REPORT_LEVELS, SelfTradePrevention.NULL_VAL, bid("99"));
                        })
                        .toArray(byte[][]::new)));
        return target.responses().stream().map(Response::reason).toList();
    }

    private Response quote(final int flags, final Level... levels) {
        return exchange.trade(MAKER, c -> c.massQuote(DEC_USD, flags, SelfTradePrevention.NULL_VAL, levels));
    }

    private static List<String> results(final Response response, final int levels) {
        final QuoteSummary summary = summary(response);
        return IntStream.range(0, levels)
                .mapToObj(i -> summary.result(i) + " " + summary.placedOrderId(i))
                .toList();
    }

    private static QuoteSummary summary(final Response response) {
        accept(response);
        return QuoteSummary.of(
                response.orderId(),
                response.filledQuantity(),
                response.leavesQuantity(),
                response.filledNotional(),
                response.fee());
    }

    private static Level bid(final String price) {
        return new Level(BUY, d(price), d("1"));
    }

    private static Level ask(final String price) {
        return new Level(SELL, d(price), d("1"));
    }
}
