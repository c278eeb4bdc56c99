package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import java.time.Duration;
import java.util.UUID;

/** A withdrawal of the shared exchange that a clerk may pay. It stays open until it is {@link #refund refunded}. */
record ClerkWithdrawal(RunningExchange exchange, String id) {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** Uses BTC, which has no network here, and leaves its withdrawals disabled as they were. */
    static ClerkWithdrawal released(final RunningExchange exchange, final long account) {
        final ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("asset", "BTC")
                .put("amount", "5")
                .put("address", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4");
        SharedExchange.admin(exchange, "withdrawal-rules", "BTC", "--fee=0", "--minimum=1", "--enable");
        try {
            final RestResponse response = exchange.trader(account)
                    .post("/api/v1/account/withdrawals", body, UUID.randomUUID().toString());
            assertThat(response.isOk()).as(response.error()).isTrue();
            final String id = response.text("withdrawal_id");
            final String claims = "SELECT count(*) FROM withdrawal_claims WHERE withdrawal_id = " + id;
            await("its release").atMost(SOON).until(() -> new LedgerQueries(exchange).number(claims) == 1);
            return new ClerkWithdrawal(exchange, id);
        } finally {
            SharedExchange.admin(exchange, "withdrawal-rules", "BTC", "--disable");
        }
    }

    /** Confirms, as its clerk, that it is unpaid. */
    void refund() {
        SharedExchange.admin(exchange, "end-withdrawal", id, "--failed", "--unpaid");
    }
}
