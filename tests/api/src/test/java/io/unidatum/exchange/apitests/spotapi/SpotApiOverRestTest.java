package io.unidatum.exchange.apitests.spotapi;

import static io.unidatum.exchange.apitests.fixtures.SpotApiClient.code;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the spot API over REST, on a production-mode gateway with PostgreSQL. */
class SpotApiOverRestTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(31);

    private static EdgeGateway gateway;
    private static RestClient open;
    private static SpotApiClient trader;
    private static SpotApiClient other;

    @BeforeAll
    static void start() {
        final long key = SANDBOX.exchange().createApiKey(31001, true, true);
        final long otherKey = SANDBOX.exchange().createApiKey(31002, true, true);
        gateway = SANDBOX.gateway(ctx -> {
            ctx.testAccounts = false;

            SANDBOX.books().configure(ctx);
        });
        open = SANDBOX.rest(gateway);
        trader = new SpotApiClient(gateway.restPort(), key);
        other = new SpotApiClient(gateway.restPort(), otherKey);
    }

    @AfterEach
    void cancelAll() {
        trader.send("DELETE", "openOrders", "symbol=DEC31USD");
        other.send("DELETE", "openOrders", "symbol=DEC31USD");
    }

    @Test
    void shouldReturnTheMarketRules() {
        assertThat(open.get("/api/v3/ping").json().toString()).isEqualTo("{}");
        assertThat(open.get("/api/v3/time").json().get("serverTime").asLong())
                .isCloseTo(System.currentTimeMillis(), Offset.offset(10_000L));

        final JsonNode all = open.get("/api/v3/exchangeInfo").json();
        assertThat(all.get("symbols")).hasSameSizeAs(Sandbox.allSymbols());
        final JsonNode market = open.get("/api/v3/exchangeInfo?symbols=%5B%22dec31usd%22%5D")
                .json()
                .get("symbols")
                .get(0);
        assertThat(market.get("symbol").asText()).isEqualTo("DEC31USD");
        assertThat(market.get("status").asText()).isEqualTo("TRADING");
        assertThat(market.get("permissionSets").toString()).isEqualTo("[[\"SPOT\"]]");
        assertThat(market.get("filters").findValuesAsText("filterType"))
                .containsExactly("PRICE_FILTER", "LOT_SIZE", "MARKET_LOT_SIZE", "NOTIONAL");
        assertThat(code(open.get("/api/v3/exchangeInfo?symbol=NOTHING"))).isEqualTo(-1121);
    }

    @Test
    void shouldExpressTimestampsInTheRequestedUnit() {
        final RestClient precise = open.with("X-MBX-TIME-UNIT", "microsecond");

        assertThat(precise.get("/api/v3/time").json().get("serverTime").asLong())
                .isCloseTo(System.currentTimeMillis() * 1_000, Offset.offset(10_000_000L));
        assertThat(code(open.with("X-MBX-TIME-UNIT", "hour").get("/api/v3/time")))
                .isEqualTo(-1130);
    }

    @Test
    void shouldPlaceFindAndCancelAnOrder() {
        final Response placed = trader.send("POST", "order", limit("BUY", "2", "90.5", "&newClientOrderId=mine"));

        assertThat(placed.status()).isEqualTo(200);
        assertThat(placed.text("symbol")).isEqualTo("DEC31USD");
        assertThat(placed.text("status")).isEqualTo("NEW");
        assertThat(placed.text("price")).isEqualTo("90.50000000");
        assertThat(placed.text("origQty")).isEqualTo("2.00000000");
        assertThat(placed.json().get("fills")).isEmpty();
        final long id = placed.json().get("orderId").asLong();
        assertThat(trader.send("GET", "order", "symbol=dec31usd&orderId=" + id).text("clientOrderId"))
                .isEqualTo("mine");
        assertThat(trader.send("GET", "order", "symbol=DEC31USD&origClientOrderId=mine")
                        .json()
                        .get("orderId")
                        .asLong())
                .isEqualTo(id);
        assertThat(trader.send("GET", "openOrders", "").json()).hasSize(1);
        assertThat(code(trader.send("GET", "order", "symbol=BTC31USD&orderId=" + id)))
                .isEqualTo(-2013);

        final Response cancelled = trader.send("DELETE", "order", "symbol=DEC31USD&origClientOrderId=mine");
        assertThat(cancelled.text("status")).isEqualTo("CANCELED");
        assertThat(cancelled.text("origClientOrderId")).isEqualTo("mine");
        final Response again = trader.send("DELETE", "order", "symbol=DEC31USD&orderId=" + id);
        assertThat(code(again)).isEqualTo(-2011);
        assertThat(again.text("msg")).isEqualTo("Unknown order sent.");
    }

    @Test
    void shouldTakeParametersFromQueryAndBodyAsTheyWereSigned() {
        final String order = limit("BUY", "1", "80", "");

        assertThat(trader.post("order/test", "", order, false).status()).isEqualTo(200);
        assertThat(trader.post("order/test", "", order, true).status()).isEqualTo(200);
        assertThat(trader.post("order/test", "newClientOrderId=a%20b%2Bc", order, true)
                        .status())
                .isEqualTo(200);
        final Response placed = trader.post("order", "newClientOrderId=a%20b%2Bc", order, false);
        assertThat(placed.text("clientOrderId")).isEqualTo("a b+c");
    }

    @Test
    void shouldRefuseWithTheSpotApisOwnErrors() {
        final long nowMs = System.currentTimeMillis();
        assertThat(code(trader.sendAt(nowMs - 6_000, "GET", "account", ""))).isEqualTo(-1021);
        assertThat(trader.sendAt(nowMs - 6_000, "GET", "account", "recvWindow=60000")
                        .status())
                .isEqualTo(200);
        assertThat(code(trader.sendAt(nowMs + 60_000, "GET", "account", ""))).isEqualTo(-1021);
        final RestClient keyed = open.with("X-MBX-APIKEY", "1");
        assertThat(code(keyed.get("/api/v3/account?timestamp=" + nowMs + "&signature=00")))
                .isEqualTo(-2015);
        assertThat(code(open.get("/api/v3/account?timestamp=" + nowMs))).isEqualTo(-2014);
        assertThat(code(trader.post("order", "", limit("BUY", "1", "80", "") + "&signature=00", false)))
                .isEqualTo(-1022);
        assertThat(code(trader.send("POST", "order", limit("BUY", "1", "80", "&price=8"))))
                .isEqualTo(-1101);
        assertThat(code(trader.send("POST", "order", limit("BUY", "1", "80", "&pegPriceType=PRIMARY_PEG"))))
                .isEqualTo(-1104);
        assertThat(code(trader.send("POST", "order", limit("BUY", "1", "80", "&newClientOrderId="))))
                .isEqualTo(-1105);
        assertThat(code(trader.send("POST", "order", "symbol=DEC31USD&side=BUY&type=LIMIT&quantity=1&price=80")))
                .isEqualTo(-1102);
        assertThat(code(trader.send("POST", "order", limit("BUY", "1", "80.123456789", ""))))
                .isEqualTo(-1111);
        assertThat(trader.send("POST", "order", limit("BUY", "1", "80.00001", ""))
                        .text("msg"))
                .isEqualTo("Filter failure: PRICE_FILTER");
        final String stop = "symbol=DEC31USD&side=BUY&type=STOP_LOSS&quantity=1&stopPrice=900";
        assertThat(trader.send("POST", "order", stop + ".00001").text("msg")).isEqualTo("Filter failure: PRICE_FILTER");
        assertThat(code(trader.send("POST", "order", stop + "&selfTradePreventionMode=NONE")))
                .isEqualTo(-1013);
        assertThat(code(trader.send("DELETE", "order", "symbol=DEC31USD&orderId=1&cancelRestrictions=ONLY_OLD")))
                .isEqualTo(-1145);
        assertThat(trader.send("GET", "myTrades", "symbol=DEC31USD&endTime=9223372036854775807")
                        .status())
                .isEqualTo(200);
        final Response poor = trader.send("POST", "order", limit("BUY", "900000", "90", ""));
        assertThat(code(poor)).isEqualTo(-2010);
        assertThat(poor.text("msg")).isEqualTo("Account has insufficient balance for requested action.");
        assertThat(open.get("/api/v3/nothing").status()).isEqualTo(404);
        assertThat(code(open.get("/api/v3/nothing"))).isEqualTo(-1020);
        assertThat(trader.send("GET", "openOrders", "").json()).isEmpty();
    }

    @Test
    void shouldAcceptRoundingErrorsAndWordsInAnyCase() {
        final Response placed = trader.send(
                "POST",
                "order",
                "symbol=dec31usd&side=buy&type=limit&timeInForce=gtc"
                        + "&quantity=0.30000000000000004&price=99.85000000000001");

        assertThat(placed.text("price")).isEqualTo("99.85000000");
        assertThat(placed.text("origQty")).isEqualTo("0.30000000");
    }

    @Test
    void shouldListOwnFillsTradesAndCandles() {
        other.send("POST", "order", limit("SELL", "3", "101", ""));
        final Response bought = trader.send("POST", "order", "symbol=DEC31USD&side=BUY&type=MARKET&quantity=2");

        assertThat(bought.text("status")).isEqualTo("FILLED");
        assertThat(bought.text("cummulativeQuoteQty")).isEqualTo("202.00000000");
        final JsonNode fill = bought.json().get("fills").get(0);
        assertThat(fill.get("commissionAsset").asText()).isEqualTo("USD");
        final JsonNode mine =
                trader.send("GET", "myTrades", "symbol=DEC31USD&limit=1").json().get(0);
        assertThat(mine.get("id")).isEqualTo(fill.get("tradeId"));
        assertThat(mine.get("isBuyer").asBoolean()).isTrue();
        assertThat(mine.get("isMaker").asBoolean()).isFalse();
        await().untilAsserted(() -> assertThat(open.get("/api/v3/trades?symbol=DEC31USD&limit=1")
                        .json()
                        .at("/0/id"))
                .isEqualTo(fill.get("tradeId")));
        final JsonNode aggregate =
                open.get("/api/v3/aggTrades?symbol=DEC31USD&limit=1").json().get(0);
        assertThat(aggregate.get("q").asText()).isEqualTo("2.00000000");
        assertThat(aggregate.get("m").asBoolean()).isFalse();
        final JsonNode candles =
                open.get("/api/v3/klines?symbol=DEC31USD&interval=1m&limit=2").json();
        assertThat(candles.get(candles.size() - 1)).hasSize(12);
        assertThat(candles.get(candles.size() - 1).get(4).asText()).isEqualTo("101.00000000");
        assertThat(open.get("/api/v3/ticker/price?symbol=DEC31USD").json().has("price"))
                .isTrue();
        assertThat(open.get("/api/v3/ticker/24hr").json()).hasSameSizeAs(Sandbox.allSymbols());
        assertThat(trader.send(
                                "GET",
                                "allOrders",
                                "symbol=DEC31USD&orderId="
                                        + bought.json().get("orderId").asLong())
                        .json()
                        .get(0)
                        .get("status")
                        .asText())
                .isEqualTo("FILLED");
    }

    @Test
    void shouldReplaceAndShrinkOrders() {
        final long first = trader.send("POST", "order", limit("BUY", "2", "70", ""))
                .json()
                .get("orderId")
                .asLong();

        final JsonNode replaced = trader.send(
                        "POST",
                        "order/cancelReplace",
                        limit("BUY", "2", "71", "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=" + first))
                .json();
        assertThat(replaced.get("cancelResponse").get("status").asText()).isEqualTo("CANCELED");
        final long second = replaced.get("newOrderResponse").get("orderId").asLong();

        final Response failed = trader.send(
                "POST",
                "order/cancelReplace",
                limit("BUY", "2", "72", "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=" + first));
        assertThat(code(failed)).isEqualTo(-2022);
        assertThat(failed.json().get("data").get("newOrderResult").asText()).isEqualTo("NOT_ATTEMPTED");
        assertThat(trader.send("GET", "openOrders", "symbol=DEC31USD").json()).hasSize(1);

        final Response smaller =
                trader.send("PUT", "order/amend/keepPriority", "symbol=DEC31USD&newQty=1&orderId=" + second);
        assertThat(smaller.json().get("amendedOrder").get("qty").asText()).isEqualTo("1.00000000");
        assertThat(code(trader.send("PUT", "order/amend/keepPriority", "symbol=DEC31USD&newQty=3&orderId=" + second)))
                .isEqualTo(-1014);
    }

    @Test
    void shouldKeepOldOrderIfItsReplacementCannotBePlaced() {
        final double free = Double.parseDouble(trader.send("GET", "account", "").json().findParents("asset").stream()
                .filter(balance -> balance.get("asset").asText().equals("USD"))
                .findAny()
                .orElseThrow()
                .get("free")
                .asText());
        final long most = (long) (free * 0.9 / 70);
        final long first = idOf(trader.send("POST", "order", limit("BUY", most + "", "70", "")));
        final String replace = "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=" + first;

        assertThat(code(trader.send("POST", "order/cancelReplace", limit("BUY", "2", "71.00001", replace))))
                .isEqualTo(-1013);
        assertThat(code(trader.send("POST", "order/cancelReplace", limit("BUY", most * 2 + "", "70", replace))))
                .isEqualTo(-2010);
        trader.send(
                "PUT",
                "order/amend/keepPriority",
                "symbol=DEC31USD&newClientOrderId=smaller&orderId=" + first + "&newQty=" + (most - 1));
        final String renamed = "&cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=smaller";
        assertThat(code(trader.send("POST", "order/cancelReplace", limit("BUY", most * 2 + "", "70", renamed))))
                .isEqualTo(-2010);
        assertThat(trader.send("GET", "order", "symbol=DEC31USD&orderId=" + first)
                        .text("status"))
                .isEqualTo("NEW");
        assertThat(trader.send("POST", "order/cancelReplace", limit("BUY", most + "", "70.5", replace))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldRefuseAStopThatTheMarketHasReachedUnlessItWasTakenInTime() {
        tradeAt("101");
        final String stop = "symbol=DEC31USD&side=SELL&type=STOP_LOSS&quantity=1&stopPrice=";

        final Response late = trader.send("POST", "order", stop + "120");
        assertThat(code(late)).isEqualTo(-2010);
        assertThat(late.text("msg")).isEqualTo("Order would trigger immediately.");
        assertThat(code(trader.send("POST", "order/test", stop + "101"))).isEqualTo(-2010);
        assertThat(code(trader.send(
                        "POST", "order/oco", "symbol=DEC31USD&side=SELL&quantity=1&price=150&stopPrice=120")))
                .isEqualTo(-2010);
        trader.send("POST", "order", limit("SELL", "1", "150", "&newClientOrderId=single"));
        assertThat(code(trader.send(
                        "POST",
                        "order/oco",
                        "symbol=DEC31USD&side=SELL&quantity=1&price=150&stopPrice=120&limitClientOrderId=single")))
                .isEqualTo(-2010);

        other.send("POST", "order", limit("BUY", "5", "100", ""));
        final long inTime = idOf(trader.send("POST", "order", stop + "100.5&newClientOrderId=guard"));
        trader.send("POST", "order", "symbol=DEC31USD&side=SELL&type=MARKET&quantity=1");
        assertThat(trader.send("GET", "order", "symbol=DEC31USD&orderId=" + inTime)
                        .text("status"))
                .isEqualTo("FILLED");
        assertThat(idOf(trader.send("POST", "order", stop + "100.5&newClientOrderId=guard")))
                .isEqualTo(inTime);
        tradeAt("101");
    }

    @Test
    void shouldSellForAnAmount() {
        other.send("POST", "order", limit("BUY", "1", "101", ""));
        other.send("POST", "order", limit("BUY", "5", "100", ""));
        final String sale = "symbol=DEC31USD&side=SELL&type=MARKET&quoteOrderQty=251&newClientOrderId=cash";

        final Response sold = trader.send("POST", "order", sale);
        assertThat(sold.text("cummulativeQuoteQty")).isEqualTo("251.00000000");
        assertThat(sold.text("executedQty")).isEqualTo("2.50000000");
        assertThat(idOf(trader.send("POST", "order", sale))).isEqualTo(idOf(sold));
    }

    @Test
    void shouldNotSellMoreThanTheAmountBecauseOfLowBids() {
        tradeAt("100");
        other.send("POST", "order", limit("BUY", "3", "100", "&icebergQty=1"));
        other.send("POST", "order", limit("BUY", "1", "95", ""));
        other.send("POST", "order", limit("BUY", "100", "1", ""));
        final String sale = "symbol=DEC31USD&side=SELL&type=MARKET&quoteOrderQty=";

        assertThat(trader.send("POST", "order", sale + "200").text("cummulativeQuoteQty"))
                .isEqualTo("200.00000000");
        assertThat(trader.send("POST", "order", sale + "295").text("origQty")).isEqualTo("3.00000000");
    }

    @Test
    void shouldNotSellAtMarketToAnAbsurdBid() {
        tradeAt("101");
        other.send("POST", "order", limit("BUY", "10", "1", ""));

        for (final String size : new String[] {"quantity=1", "quoteOrderQty=5"}) {
            final Response refused = trader.send("POST", "order", "symbol=DEC31USD&side=SELL&type=MARKET&" + size);
            assertThat(code(refused)).isEqualTo(-2010);
            assertThat(refused.text("msg")).endsWith("use a limit order");
        }
    }

    @Test
    void shouldCompareBothIdsOfAnOrder() {
        trader.send("POST", "order", limit("BUY", "2", "70", "&newClientOrderId=a3"));
        trader.send("DELETE", "order", "symbol=DEC31USD&origClientOrderId=a3");
        final long id = idOf(trader.send("POST", "order", limit("BUY", "2", "70", "&newClientOrderId=a1")));
        final String order = "symbol=DEC31USD&orderId=" + id + "&origClientOrderId=";

        assertThat(code(trader.send("GET", "order", order + "a2"))).isEqualTo(-2039);
        assertThat(code(trader.send("DELETE", "order", order + "a2"))).isEqualTo(-2011);
        assertThat(trader.send("PUT", "order/amend/keepPriority", order + "a1&newQty=1&newClientOrderId=a3")
                        .json()
                        .get("amendedOrder")
                        .get("clientOrderId")
                        .asText())
                .isEqualTo("a3");
        assertThat(idOf(trader.send("GET", "order", "symbol=DEC31USD&origClientOrderId=a3")))
                .isEqualTo(id);
        final String cancel = "symbol=DEC31USD&origClientOrderId=a3&cancelRestrictions=";
        assertThat(code(trader.send("DELETE", "order", cancel + "ONLY_PARTIALLY_FILLED")))
                .isEqualTo(-2011);
        assertThat(trader.send("DELETE", "order", cancel + "ONLY_NEW").status()).isEqualTo(200);
    }

    @Test
    void shouldCancelAPairAsOneWhenAllIsCancelled() {
        trader.send("POST", "order", limit("BUY", "2", "70", ""));
        trader.send("POST", "order/oco", "symbol=DEC31USD&side=SELL&quantity=1&price=150&stopPrice=60");

        final JsonNode all =
                trader.send("DELETE", "openOrders", "symbol=DEC31USD").json();
        assertThat(all).hasSize(2);
        assertThat(all.get(1).get("listOrderStatus").asText()).isEqualTo("ALL_DONE");
        assertThat(all.get(1).get("orderReports").findValuesAsText("status")).containsExactly("CANCELED", "CANCELED");
    }

    @Test
    void shouldReportFeesAndLimitsWhereClientsExpectThem() {
        final Response fees = trader.signed("GET", "/sapi/v1/asset/tradeFee", "symbol=DEC31USD");
        assertThat(fees.json().get(0).get("takerCommission"))
                .isEqualTo(trader.send("GET", "account/commission", "symbol=DEC31USD")
                        .json()
                        .get("standardCommission")
                        .get("taker"));
        assertThat(code(open.get("/sapi/v1/capital/config/getall"))).isEqualTo(-1020);
        assertThat(trader.send("GET", "rateLimit/order", "").json().get(0).has("count"))
                .isTrue();
        final Response binary = open.with("Accept", "application/sbe").get("/api/v3/time");
        assertThat(binary.status()).isEqualTo(406);
        assertThat(code(binary)).isEqualTo(-1155);
        final Response killed = trader.send(
                "POST",
                "order",
                "symbol=DEC31USD&side=BUY&type=LIMIT&timeInForce=FOK&quantity=1&price=70&newOrderRespType=RESULT");
        assertThat(killed.text("expiryReason")).isEqualTo("UNFILLED_FOK_ORDER_EXPIRED");
    }

    @Test
    void shouldNotReadIdZeroAsMissing() {
        tradeAt("101");
        trader.send("POST", "order", limit("BUY", "1", "70", "&newClientOrderId=zero"));

        assertThat(trader.send("GET", "allOrders", "symbol=DEC31USD&limit=1&orderId=0")
                        .json())
                .containsExactly(trader.send("GET", "allOrders", "symbol=DEC31USD")
                        .json()
                        .get(0));
        assertThat(trader.send("GET", "myTrades", "symbol=DEC31USD&orderId=0").json())
                .isEmpty();
        assertThat(code(trader.send("GET", "order", "symbol=DEC31USD&orderId=0")))
                .isEqualTo(-2013);
        assertThat(code(trader.send("GET", "orderList", "orderListId=0"))).isEqualTo(-2013);
        assertThat(code(trader.send("DELETE", "order", "symbol=DEC31USD&orderId=0")))
                .isEqualTo(-2011);
        assertThat(trader.send("DELETE", "order", "symbol=DEC31USD&orderId=0&origClientOrderId=zero")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldAcceptTheSpellingsOfPublishedClients() {
        tradeAt("101");
        await().until(() -> open.get("/api/v1/trades?symbol=DEC31USD&limit=1")
                        .json()
                        .at("/0/price")
                        .asInt()
                == 101);

        final long id = idOf(trader.send("POST", "order", limit("BUY", "1", "70", "")));
        final String replace = limit(
                "BUY", "1", "71", "&cancelReplaceMode=STOP_ON_FAILURE&NewClientOrderId=upper&cancelOrderId=" + id);
        assertThat(code(trader.send("POST", "order/cancelReplace", replace + "&newClientOrderId=lower")))
                .isEqualTo(-1101);
        assertThat(trader.send("POST", "order/cancelReplace", replace)
                        .json()
                        .at("/newOrderResponse/clientOrderId")
                        .asText())
                .isEqualTo("upper");
    }

    private static void tradeAt(final String price) {
        other.send("POST", "order", limit("SELL", "1", price, ""));
        assertThat(trader.send("POST", "order", limit("BUY", "1", price, "")).text("status"))
                .isEqualTo("FILLED");
    }

    private static long idOf(final Response response) {
        return response.json().path("orderId").asLong();
    }

    @Test
    void shouldPlaceAndCancelAPair() {
        final Response placed = trader.send(
                "POST",
                "orderList/oco",
                "symbol=DEC31USD&side=SELL&quantity=1&aboveType=LIMIT_MAKER&abovePrice=150"
                        + "&belowType=STOP_LOSS_LIMIT&belowStopPrice=60&belowPrice=59&belowTimeInForce=GTC"
                        + "&aboveClientOrderId=profit&belowClientOrderId=loss&listClientOrderId=both");

        assertThat(placed.status()).as(placed.json().toString()).isEqualTo(200);
        final long list = placed.json().get("orderListId").asLong();
        assertThat(placed.json().get("orderReports").findValuesAsText("type"))
                .containsExactly("STOP_LOSS_LIMIT", "LIMIT_MAKER");
        assertThat(placed.text("listClientOrderId")).isEqualTo("both");
        assertThat(trader.send("GET", "openOrderList", "").json()).hasSize(1);
        assertThat(trader.send("GET", "orderList", "origClientOrderId=both")
                        .json()
                        .get("orderListId")
                        .asLong())
                .isEqualTo(list);
        final Response cancelled =
                trader.send("DELETE", "orderList", "symbol=DEC31USD&listClientOrderId=both&orderListId=" + list);
        assertThat(cancelled.text("listOrderStatus")).isEqualTo("ALL_DONE");
        assertThat(trader.send("GET", "openOrders", "symbol=DEC31USD").json()).isEmpty();
    }

    private static String limit(final String side, final String quantity, final String price, final String more) {
        return SpotApiClient.limit("DEC31USD", side, quantity, price, more);
    }
}
