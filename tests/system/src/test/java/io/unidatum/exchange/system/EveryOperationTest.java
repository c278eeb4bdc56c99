package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Every operation of the API behaves as the OpenAPI file describes it. */
@Slow
@UsesSharedExchange
class EveryOperationTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void shouldAnswerEveryOperationAsItIsDescribed(final RunningExchange exchange) throws Exception {
        exchange.trader(1002).place(Trader.limit("DEC/BTC", "sell", "1", "0.0017"));
        final Trader buyer = exchange.trader(1001);
        final RestResponse buy = buyer.place(Trader.limit("DEC/BTC", "buy", "1", "0.0017"));
        assertThat(buy.text("status")).as(buy.toString()).isEqualTo("filled");
        final String tradeId = buy.body().at("/fills/0/trade_id").asText();
        await("the trade is settled")
                .atMost(SOON)
                .until(() -> buyer.get("/api/v1/settlement/trades/" + tradeId).status() == 200);

        assertThat(new EveryOperation(exchange).ask(tradeId)).isEmpty();
        // Wait for the withdrawal to end, so that its ledger entries do not appear during the next test class.
        final LedgerQueries database = new LedgerQueries(exchange);
        await("the withdrawal has ended")
                .atMost(SOON)
                .until(() -> database.number("SELECT count(*) FROM withdrawals WHERE state = 1") == 0);
    }
}
