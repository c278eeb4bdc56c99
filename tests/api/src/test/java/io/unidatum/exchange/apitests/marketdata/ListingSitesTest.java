package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a market with two trades and five price levels as CoinGecko and CoinMarketCap do. */
class ListingSitesTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(61);

    private static final String GECKO = "/api/v1/coingecko/";
    private static final String CAP = "/api/v1/coinmarketcap/";
    private static final String PAIR = "DEC61_USD";
    private static final int ETH_USD = 613;
    private static final long ONE = 100_000_000L;

    private static RestClient site;
    private static long startMs;

    @BeforeAll
    static void trade() {
        startMs = System.currentTimeMillis();
        final RestClient maker = SANDBOX.rest();
        final RestClient taker = maker.as(SANDBOX.firstAccount() + 1);
        List.of("100", "101", "102").forEach(price -> maker.order("sell", "5", price));
        List.of("97", "96").forEach(price -> maker.order("buy", "5", price));
        taker.order("buy", "2", "100");
        taker.order("sell", "1.5", "97");
        site = maker.anonymous();
        await().until(() ->
                site.get("/api/v1/market/DEC61-USD/ticker").text("volume_24h").equals("3.5"));
        SANDBOX.awaitSeen();
    }

    @Test
    void shouldListPairsAndTickersForCoinGecko() {
        assertThat(entry(GECKO + "pairs", "ticker_id", PAIR))
                .isEqualTo("{'ticker_id':'DEC61_USD','base':'DEC61','target':'USD'}");
        assertThat(entry(GECKO + "tickers", "ticker_id", PAIR))
                .isEqualTo("{'ticker_id':'DEC61_USD','base_currency':'DEC61','target_currency':'USD','last_price':'97',"
                        + "'base_volume':'3.5','target_volume':'345.5','bid':'97','ask':'100',"
                        + "'high':'100','low':'97'}");
        assertThat(entry(GECKO + "tickers", "ticker_id", "DEC61_BTC61"))
                .contains("'last_price':null", "'base_volume':'0'", "'bid':null");
    }

    @Test
    void shouldSummariseMarketsAndAssetsForCoinMarketCap() {
        SANDBOX.exchange().operate(TestCommands.withdrawalRules(611, ONE, 2 * ONE));

        assertThat(entry(CAP + "summary", "trading_pairs", PAIR))
                .isEqualTo("{'trading_pairs':'DEC61_USD','base_currency':'DEC61','quote_currency':'USD',"
                        + "'last_price':'97','lowest_ask':'100','highest_bid':'97','base_volume':'3.5',"
                        + "'quote_volume':'345.5','price_change_percent_24h':'-3','highest_price_24h':'100',"
                        + "'lowest_price_24h':'97'}");
        assertThat(text(get(CAP + "ticker").get(PAIR)))
                .isEqualTo("{'last_price':'97','base_volume':'3.5','quote_volume':'345.5','isFrozen':0}");
        assertThat(text(get(CAP + "assets").get("DEC61")))
                .isEqualTo("{'name':'DEC61','can_withdraw':true,'min_withdraw':'2','maker_fee':'0.001',"
                        + "'taker_fee':'0.002'}");
    }

    @Test
    void shouldCountBothSidesInTheDepthOfABook() {
        final String all = "'bids':[['97','3.5'],['96','5']],'asks':[['100','3'],['101','5'],['102','5']]}";
        final String best = "'bids':[['97','3.5']],'asks':[['100','3']]}";

        assertThat(book(GECKO + "orderbook?ticker_id=DEC61_USD&depth=0")).isEqualTo("{'ticker_id':'DEC61_USD'," + all);
        assertThat(book(GECKO + "orderbook?ticker_id=dec61_usd&depth=2")).endsWith(best);
        assertThat(book(CAP + "orderbook/DEC61_USD")).isEqualTo("{" + all);
        assertThat(book(CAP + "orderbook/DEC61_USD?level=3&depth=100000")).isEqualTo("{" + all);
        assertThat(book(CAP + "orderbook/DEC61_USD?level=1&depth=100")).isEqualTo("{" + best);
    }

    @Test
    void shouldListTradesByTheSideOfTheTaker() {
        final JsonNode trades = get(CAP + "trades/" + PAIR);
        assertThat(trades).allMatch(trade -> trade.get("trade_id").isIntegralNumber());
        assertThat(trades)
                .extracting(trade -> text(withoutTime(trade, "timestamp").without("trade_id")))
                .containsExactly(
                        "{'price':'97','base_volume':'1.5','quote_volume':'145.5','type':'sell'}",
                        "{'price':'100','base_volume':'2','quote_volume':'200','type':'buy'}");

        final String path = GECKO + "historical_trades?ticker_id=" + PAIR;
        assertThat(get(path).findValuesAsText("price")).containsExactly("100", "97");
        assertThat(get(path + "&limit=1").findValuesAsText("price")).containsExactly("97");
        final JsonNode buys = get(path + "&type=buy&limit=1");
        assertThat(buys.has("sell")).isFalse();
        assertThat(text(withoutTime(buys.at("/buy/0"), "trade_timestamp").without("trade_id")))
                .isEqualTo("{'price':'100','base_volume':'2','target_volume':'200','type':'buy'}");
    }

    @Test
    @Slow
    void shouldSelectTradesByTimesInSecondsOrMilliseconds() {
        final RestClient past = SANDBOX.rest(SANDBOX.books().gateway()).anonymous();
        final String path = GECKO + "historical_trades?ticker_id=" + PAIR;
        final long ms = get(path).at("/sell/0/trade_timestamp").asLong();

        for (final long time : new long[] {ms, ms / 1_000}) {
            assertThat(past.get(path + "&start_time=" + time + "&end_time=" + time)
                            .json()
                            .get("sell"))
                    .hasSize(1);
            assertThat(text(past.get(path + "&start_time=" + (time + 1)).json()))
                    .isEqualTo("{'buy':[],'sell':[]}");
            assertThat(past.get(path + "&end_time=" + (time - 1)).json().get("sell"))
                    .isEmpty();
        }
    }

    @Test
    void shouldShowAHaltedMarketAsFrozenAndLeaveOutOneThatIsNotListed() {
        try {
            SANDBOX.exchange().operate(TestCommands.setInstrumentStatus(ETH_USD, InstrumentStatus.HALTED));
            assertThat(get(CAP + "ticker").at("/ETH61_USD/isFrozen").asInt()).isOne();

            for (final ListingState state : List.of(ListingState.DELISTED, ListingState.ANNOUNCED)) {
                list(state);
                for (final String path :
                        List.of(GECKO + "pairs", GECKO + "tickers", CAP + "summary", CAP + "ticker", CAP + "assets")) {
                    assertThat(text(get(path))).contains("DEC61").doesNotContain("ETH61");
                }
                assertThat(site.get(CAP + "orderbook/ETH61_USD").code()).isEqualTo("UNKNOWN_SYMBOL");
                assertThat(site.get(GECKO + "historical_trades?ticker_id=ETH61_USD")
                                .code())
                        .isEqualTo("UNKNOWN_SYMBOL");
            }
        } finally {
            list(ListingState.LISTED);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            coingecko/orderbook,                                                       MISSING_FIELD
            coingecko/orderbook?ticker_id=NO_USD,                                      UNKNOWN_SYMBOL
            coingecko/orderbook?ticker_id=DEC61_USD&depth=-1,                          INVALID_PARAMETER
            coingecko/historical_trades?ticker_id=DEC61_USD&type=bid,                  INVALID_PARAMETER
            coingecko/historical_trades?ticker_id=DEC61_USD&start_time=9&end_time=7,   INVALID_PARAMETER
            coinmarketcap/orderbook/DEC61_USD?level=4,                                 INVALID_PARAMETER
            coinmarketcap/trades/NO_USD,                                               UNKNOWN_SYMBOL""")
    void shouldRefuseWhatItCannotRead(final String path, final String code) {
        assertThat(site.get("/api/v1/" + path).code()).isEqualTo(code);
    }

    private static void list(final ListingState state) {
        SANDBOX.exchange().operate(0, commands -> commands.setListing()
                .instrumentId(ETH_USD)
                .listing(state)
                .openTime(0)
                .openingAuctionNs(0)
                .reason(""));
    }

    /** Waits for current data, because a stall of the machine makes the gateway refuse its tickers as stale. */
    private static JsonNode get(final String path) {
        final RestClient.Response response =
                await().until(() -> site.get(path), each -> !each.code().equals("MARKET_DATA_UNAVAILABLE"));
        assertThat(response.status()).as("%s", response.json()).isEqualTo(200);
        return response.json();
    }

    private static String entry(final String path, final String field, final String pair) {
        return text(get(path)
                .valueStream()
                .filter(entry -> entry.get(field).asText().equals(pair))
                .findFirst()
                .orElseThrow());
    }

    private static String book(final String path) {
        return text(withoutTime(get(path), "timestamp"));
    }

    /** Checks that a field has this test's time in milliseconds. The cluster's clock may differ slightly. */
    private static ObjectNode withoutTime(final JsonNode json, final String field) {
        assertThat(json.get(field).longValue()).isBetween(startMs - 60_000, System.currentTimeMillis() + 60_000);
        return json.<ObjectNode>deepCopy().without(field);
    }

    private static String text(final JsonNode json) {
        return json.toString().replace('"', '\'');
    }
}
