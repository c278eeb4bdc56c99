package io.unidatum.exchange.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.cli.ExchangeRig;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.VertxRestDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatedTradersTest {
    private static final String HOST = "127.0.0.1";
    private static final List<String> SYMBOLS = List.of("DEC-USD", "BTC-USD", "ETH-USD", "DEC-BTC");

    private static ExchangeRig exchange;
    private static VertxRestDriver rest;

    private final List<String> events = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        exchange = new ExchangeRig(folder);
        rest = VertxRestDriver.pooled(HOST, exchange.restPort(), 1, UserError::new);
        for (final String symbol : SYMBOLS) {
            await().until(() -> hasLiveTicker(symbol));
        }
        await().until(() -> rest.call(RestRequest.get("/api/v1/account/balance", SimulatedTraders.TAKER))
                        .body()
                        .path("balances")
                        .size()
                == 4);
        await().until(() -> cancelQuotes().isOk());
    }

    @AfterEach
    void emptyTheBooks() {
        assertThat(cancelQuotes().isOk()).isTrue();
    }

    @AfterAll
    static void stop() {
        rest.close();
        exchange.close();
    }

    @Test
    void shouldFillANewcomerInEveryMarketAndKeepOrdersBoundedAcrossRestarts() {
        for (int restart = 0; restart < 4; restart++) {
            final TradingRounds rounds = new TradingRounds(new Random(restart), events::add);
            rounds.play(rest);
            rounds.play(rest);
        }

        assertThat(events).isEmpty();
        for (final String symbol : SYMBOLS) {
            assertThat(openOrders(SimulatedTraders.MAKER, symbol)).hasSizeBetween(2, 2 * QuoteLadder.LEVELS);
            assertThat(openOrders(SimulatedTraders.TAKER, symbol)).isEmpty();
            for (final String side : List.of("buy", "sell")) {
                final ObjectNode order = JsonNodeFactory.instance
                        .objectNode()
                        .put("symbol", symbol.replace('-', '/'))
                        .put("side", side)
                        .put("type", "market")
                        .put("quantity", symbol.startsWith("DEC") ? "10" : "0.1");
                final JsonNode placed = rest.call(new RestRequest("POST", "/api/v1/orders", 1001, order, null))
                        .body();
                assertThat(placed.path("status").asText()).as("%s", placed).isEqualTo("filled");
            }
        }
    }

    @Test
    void shouldQuoteEveryMarketBeforeTheStartReturns() throws InterruptedException {
        final List<Integer> ports = List.of(FreePorts.basePort(1), exchange.restPort());
        try (SimulatedTraders traders =
                new SimulatedTraders(HOST, ports, Duration.ofMillis(500), Duration.ofMinutes(1), events::add)) {
            traders.start();

            assertThat(SYMBOLS).noneMatch(symbol -> openOrders(SimulatedTraders.MAKER, symbol)
                    .isEmpty());
        }
    }

    @Test
    void shouldFailOverToTheNextGatewayAndCancelTheQuotesWhenClosed() throws InterruptedException {
        final List<Integer> ports = List.of(FreePorts.basePort(1), exchange.restPort());
        try (SimulatedTraders traders =
                new SimulatedTraders(HOST, ports, Duration.ofMillis(10), Duration.ofMinutes(1), events::add)) {
            final JsonNode before = takerBalances();
            traders.start();
            await().until(() -> events.contains("simulated traders have resumed")
                    && !takerBalances().equals(before));
            assertThat(SYMBOLS).noneMatch(symbol -> openOrders(SimulatedTraders.MAKER, symbol)
                    .isEmpty());
        }

        assertThat(events).startsWith("simulated traders are waiting for the exchange");
        assertThat(SYMBOLS)
                .allMatch(symbol -> openOrders(SimulatedTraders.MAKER, symbol).isEmpty());
    }

    /** Without a publisher, a market has a ticker only until its first trade. */
    private static boolean hasLiveTicker(final String symbol) {
        final RestResponse ticker = rest.call(RestRequest.get("/api/v1/market/" + symbol + "/ticker", 0));
        return ticker.isOk() && !ticker.body().path("stale").asBoolean();
    }

    private static JsonNode takerBalances() {
        return rest.get("/api/v1/account/balance", SimulatedTraders.TAKER).path("balances");
    }

    private static RestResponse cancelQuotes() {
        return rest.call(new RestRequest("DELETE", "/api/v1/orders?all=true", SimulatedTraders.MAKER, null, null));
    }

    private static JsonNode openOrders(final long account, final String symbol) {
        return rest.get("/api/v1/orders?status=open&symbol=" + symbol, account).path("orders");
    }
}
