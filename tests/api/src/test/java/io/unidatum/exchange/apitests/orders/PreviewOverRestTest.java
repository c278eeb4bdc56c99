package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that an order's preview matches the result of placing it. All orders are in ETH18/USD. */
class PreviewOverRestTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(18);

    private static final ApiDescription API = new ApiDescription();

    @BeforeEach
    void quote() {
        final String quotes = "{\"bids\":[[90,1],[89,2]],\"asks\":[[100,1],[101,2]]}";
        assertThat(trader(18011).put("/api/v1/quotes/ETH18-USD", quotes).status())
                .isEqualTo(200);
    }

    @Test
    void shouldPredictOutcomeOfAnOrder() {
        // Sets a last price below the stop price.
        final String first =
                "{\"symbol\":\"ETH18/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":100}";
        assertThat(trader(18012).post("/api/v1/orders", first).status()).isEqualTo(201);
        quote();

        for (final String order : List.of(
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":2,\"price\":80",
                "\"side\":\"buy\",\"type\":\"stop\",\"quantity\":2,\"stop_price\":120",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":5,\"price\":101,\"time_in_force\":\"FOK\"",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1.5,\"price\":101",
                "\"side\":\"buy\",\"type\":\"market\",\"quantity\":0.5",
                "\"side\":\"buy\",\"type\":\"market\",\"quote_amount\":50",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":3,\"price\":101,\"time_in_force\":\"IOC\"")) {
            final String body = "{\"symbol\":\"ETH18/USD\"," + order + "}";
            final RestClient trader = trader(18012);
            final String held = held(trader);
            final RestClient.Response trial = trader.post("/api/v1/orders/test", body);
            assertThat(trial.status()).as(trial.json().toString()).isEqualTo(200);
            assertThat(API.differences("POST", "/api/v1/orders/test", trial.status(), trial.json()))
                    .isEmpty();
            assertThat(held(trader)).isEqualTo(held);

            final JsonNode placed = trader.post("/api/v1/orders", body).json();
            for (final String field : List.of("status", "filled_quantity", "average_price", "fee")) {
                assertThat(trial.json().path(field)).as(order + " " + field).isEqualTo(placed.path(field));
            }
        }
        trader(18012).delete("/api/v1/orders?all=true");
    }

    @Test
    void shouldRefuseWithTheSameErrorAsARealOrder() {
        // No test trades ETH for 18006, so it has no position to reduce.
        for (final String order : List.of(
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1000000,\"price\":100000",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":102,\"post_only\":true",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":1.00000001",
                "\"side\":\"sell\",\"type\":\"limit\",\"quantity\":0.00000001,\"price\":100000000",
                "\"side\":\"sell\",\"type\":\"limit\",\"quantity\":1,\"price\":100,\"reduce_only\":true",
                "\"side\":\"sell\",\"type\":\"limit\",\"quantity\":1,\"price\":100,\"reduce\":true")) {
            final String body = "{\"symbol\":\"ETH18/USD\"," + order + "}";
            final RestClient.Response trial = trader(18006).post("/api/v1/orders/test", body);
            final RestClient.Response placed = trader(18006).post("/api/v1/orders", body);
            assertThat(placed.status()).as(order).isGreaterThanOrEqualTo(400);
            assertThat(trial.status()).as(order + trial.json()).isEqualTo(placed.status());
            assertThat(trial.code()).as(order).isEqualTo(placed.code());
        }
    }

    @Test
    void shouldCheckExitsAsTheEngineDoes() {
        final long one = BinaryTrader.ONE;
        SANDBOX.exchange().setAccountLimits(18001, 0, 0, 500 * one, 0);
        SANDBOX.exchange().setAccountLimits(18002, 0, 0, 0, 5 * one);
        trader(18002).post("/api/v1/orders", limit("sell", 1, 500, ""));
        final String purchase = limit("buy", 5, 99, ",\"take_profit\":{\"price\":110}");
        final String stop = ",\"stop_loss\":{\"stop_price\":2000}";

        assertRefused(18001, purchase, "ACCOUNT_NOTIONAL_LIMIT");
        assertRefused(18002, purchase, "POSITION_LIMIT");
        assertRefused(18003, limit("sell", 500, 1_000, stop), "INSUFFICIENT_BALANCE");
        final JsonNode sale = trader(18003)
                .post("/api/v1/orders/test", limit("sell", 1, 1_000, stop))
                .json();
        assertThat(API.differences("POST", "/api/v1/orders/test", 200, sale)).isEmpty();
        assertThat(sale.findValuesAsText("asset")).containsExactly("ETH18", "USD");
        assertThat(sale.findValuesAsText("amount")).containsExactly("1", "2104.2");
    }

    private static void assertRefused(final long account, final String order, final String code) {
        assertThat(trader(account).post("/api/v1/orders/test", order).code()).isEqualTo(code);
        assertThat(trader(account).post("/api/v1/orders", order).code()).isEqualTo(code);
    }

    private static String limit(final String side, final int quantity, final int price, final String more) {
        return "{\"symbol\":\"ETH18/USD\",\"type\":\"limit\",\"side\":\"%s\",\"quantity\":%d,\"price\":%d%s}"
                .formatted(side, quantity, price, more);
    }

    private static RestClient trader(final long account) {
        return SANDBOX.rest().as(account);
    }

    private static String held(final RestClient trader) {
        return trader.get("/api/v1/account/balance").json().path("balances").toString();
    }
}
