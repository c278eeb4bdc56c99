package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Kills the leader's process between two orders. {@link FaultsUnderLoadTest} kills it under load. */
@UsesSharedExchange
class LeaderKillTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MARKET = 43;
    private static final String SYMBOL = "ETH/BTC";

    @Test
    void shouldFillAnAcknowledgedOrderUnderTheNextLeader(final RunningExchange exchange) throws Exception {
        SharedExchange.createMarket(exchange, MARKET, SYMBOL, "DEC/USD");
        final Kill kill =
                new Kill(exchange, "leader", List.of(exchange.cluster().leader(TIMEOUT)));
        final RestResponse sell = place(exchange.trader(1017), "sell", "10");

        final RestResponse buy;
        kill.begin();
        try {
            buy = place(exchange.trader(1018), "buy", "4");
        } finally {
            kill.heal();
        }

        assertThat(buy.body().path("fills")).hasSize(1);
        assertThat(buy.text("status")).isEqualTo("filled");
        exchange.cluster().awaitWhole(TIMEOUT);
        await("the exchange is healthy").atMost(TIMEOUT).until(exchange::isHealthy);
        final LedgerQueries database = new LedgerQueries(exchange);
        database.awaitSequence(Long.parseLong(buy.text("sequence")), TIMEOUT);
        assertThat(database.pairs("SELECT order_id, filled_quantity FROM orders WHERE instrument_id = " + MARKET))
                .isEqualTo(Map.of(sell.text("order_id"), "400000000", buy.text("order_id"), "400000000"));
    }

    /** Repeats the request with the same idempotency key while there is no leader, as the manual advises. */
    private static RestResponse place(final Trader trader, final String side, final String quantity) {
        final ObjectNode order = Trader.limit(SYMBOL, side, quantity, "1");
        final RestResponse response = await("an outcome of the order")
                .atMost(TIMEOUT)
                .until(() -> trader.post("/api/v1/orders", order, "leader-kill"), each -> !each.isTransient());
        assertThat(response.isOk()).as(response.toString()).isTrue();
        return response;
    }
}
