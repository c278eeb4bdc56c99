package io.unidatum.exchange.apitests.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests an account with more open orders than fit in a page, a backfill batch, or its share of the history cache. */
@Slow
class LargeAccountTest {
    private static final int ORDERS = 3_000;
    private static final int BATCH = 50;
    private static final long ACCOUNT = 1001;

    @Test
    void shouldLoadListAndCancelAllOrders() {
        try (Exchange exchange = Exchange.launch(1);
                Books books = new Books(exchange);
                EdgeGateway first = exchange.gateway(ctx -> ctx.maxOrdersPerSecond = 1_000_000)) {
            final long key = exchange.createApiKey(ACCOUNT, true, true);
            final RestClient writer = new RestClient(first.restPort()).as(ACCOUNT);
            final List<String> ids = place(writer);
            books.awaitWritten(first.readModel().journalEnd().join());
            exchange.cluster().takeSnapshot();

            try (EdgeGateway restarted = books.gateway()) {
                final RestClient reader = new RestClient(restarted.restPort()).as(ACCOUNT);
                final String newest = "/api/v1/orders/" + ids.get(ORDERS - 1);
                await().untilAsserted(() -> assertThat(reader.get(newest).json())
                        .as("backfilled")
                        .isEqualTo(writer.get(newest).json()));
                assertThat(page(reader)).isEqualTo(ids);
                assertThatThrownBy(restarted
                                .readModel()
                                .allOpen(OrderFilter.open(ACCOUNT, 0, 10), 0, Duration.ofSeconds(30))::join)
                        .hasMessageContaining("more than 10 orders are open");

                final SpotApiClient spot = new SpotApiClient(restarted.restPort(), key);
                assertThat(spot.send("GET", "openOrders", "symbol=DECUSD")
                                .json()
                                .findValuesAsText("orderId"))
                        .isEqualTo(ids);
                assertThat(spot.send("DELETE", "openOrders", "symbol=DECUSD")
                                .json()
                                .findValuesAsText("status"))
                        .hasSize(1_000)
                        .containsOnly("CANCELED");
                assertThat(page(reader)).isEmpty();
            }
        }
    }

    /** Prices vary, so that a state image does not list the orders by id. */
    private static List<String> place(final RestClient trader) {
        final ObjectNode batch = RestClient.JSON.createObjectNode();
        final ArrayNode orders = batch.putArray("orders");
        for (int i = 0; i < BATCH; i++) {
            orders.addObject()
                    .put("symbol", "DEC/USD")
                    .put("side", "buy")
                    .put("type", "limit")
                    .put("quantity", 1)
                    .put("price", 1 + i % 7);
        }
        final List<String> ids = new ArrayList<>();
        for (int i = 0; i < ORDERS / BATCH; i++) {
            ids.addAll(
                    trader.post("/api/v1/orders/batch", batch.toString()).json().findValuesAsText("order_id"));
        }
        assertThat(ids).hasSize(ORDERS);
        return ids;
    }

    /** Pages through the open orders, and returns their ids in ascending order. */
    private static List<String> page(final RestClient reader) {
        final String path = "/api/v1/orders?status=open&limit=500";
        JsonNode page = reader.get(path).json();
        final List<String> ids = new ArrayList<>(page.required("orders").findValuesAsText("order_id"));
        while (page.has("next_before")) {
            page = reader.get(path + "&before=" + page.get("next_before").asText())
                    .json();
            ids.addAll(page.required("orders").findValuesAsText("order_id"));
        }
        Collections.reverse(ids);
        return ids;
    }
}
