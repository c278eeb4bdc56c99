package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RandomTrading;
import io.unidatum.exchange.apitests.fixtures.RandomTrading.Placed;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.testing.Deadline;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Sends random account queries to a gateway, and verifies the responses against the journal. Each response must reflect
 * everything acknowledged before the gateway started, and any minimum sequence in the request.
 */
final class PrivateQuestions {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private final int webSocketPort;
    private final RestClient rest;
    private final RandomTrading trading;
    private final Truth truth;
    private final Random random;
    private final long before;
    private int responses;
    private boolean isComplete;

    PrivateQuestions(
            final int restPort,
            final int webSocketPort,
            final RandomTrading trading,
            final Truth truth,
            final Random random) {
        this.webSocketPort = webSocketPort;
        this.rest = new RestClient(restPort);
        this.trading = trading;
        this.truth = truth;
        this.random = random;
        this.before = trading.acknowledged();
    }

    /** Sends queries until the given number have succeeded. */
    void ask(final int count) {
        final Deadline deadline = Deadline.after(DEADLINE);
        final int wanted = responses + count;
        while (responses < wanted) {
            assertThat(deadline.hasPassed())
                    .as("the gateway only ever says 503")
                    .isFalse();
            final Placed order = trading.any(random);
            isComplete |= !rest.get("/health").json().at("/components/gateway").has("problem");
            switch (random.nextInt(6)) {
                case 0 -> balance(order.account());
                case 1 -> order(order);
                case 2 -> byClientId(order);
                case 3 -> cancel(order);
                case 4 -> snapshot(order.account());
                default -> page(order);
            }
        }
    }

    private void balance(final long account) {
        final JsonNode response = answer(rest.as(account).get("/api/v1/account/balance"));
        if (response != null) {
            claim(response, now -> balances(now, account, response.path("balances")));
        }
    }

    private void order(final Placed order) {
        final long known = trading.acknowledged();
        final JsonNode response =
                answer(rest.as(order.account()).get("/api/v1/orders/" + order.orderId() + "?min_sequence=" + known));
        if (response != null) {
            // The response reflects some sequence at or after the known one, and the order is unchanged since its own
            // last event.
            final boolean isStrict = isComplete;
            truth.claim(Math.max(known, response.path("sequence").asLong()), now -> order(now, response, isStrict));
        }
    }

    private void byClientId(final Placed order) {
        page(
                order.account(),
                new OrderFilter(
                        order.account(),
                        0,
                        EnumSet.allOf(OrderStatus.class),
                        order.clientOrderId(),
                        Long.MAX_VALUE,
                        100),
                "client_order_id=" + order.clientOrderId());
    }

    private void page(final Placed order) {
        final int limit = 1 + random.nextInt(40);
        final boolean isFirst = random.nextBoolean();
        final String status = List.of("all", "open", "closed").get(random.nextInt(3));
        page(
                order.account(),
                new OrderFilter(
                        order.account(),
                        0,
                        switch (status) {
                            case "open" -> OrderFilter.OPEN;
                            case "closed" -> OrderFilter.CLOSED;
                            default -> EnumSet.allOf(OrderStatus.class);
                        },
                        null,
                        isFirst ? Long.MAX_VALUE : order.orderId(),
                        limit),
                "limit=" + limit + "&status=" + status + (isFirst ? "" : "&before=" + order.orderId()));
    }

    private void page(final long account, final OrderFilter filter, final String query) {
        final JsonNode response = answer(rest.as(account).get("/api/v1/orders?" + query));
        if (response == null) {
            return;
        }
        final boolean isStrict = isComplete;
        claim(response, now -> {
            final JsonNode orders = response.path("orders");
            orders.forEach(order -> order(now, order, isStrict));
            if (response.has("warning")) {
                return;
            }
            final List<Long> all = now.orders(filter);
            assertThat(orders.findValuesAsText("order_id"))
                    .as(query)
                    .isEqualTo(all.stream()
                            .limit(filter.limit())
                            .map(String::valueOf)
                            .toList());
            assertThat(response.has("next_before")).isEqualTo(all.size() > filter.limit());
        });
    }

    /** Cancels an order only if it is already closed, to check the error code. */
    private void cancel(final Placed order) {
        if (order.isClosed()) {
            final RestClient.Response response = rest.as(order.account()).delete("/api/v1/orders/" + order.orderId());
            if (answer(response) != null) {
                assertThat(response.code()).isEqualTo("ORDER_CLOSED");
            }
        }
    }

    private void snapshot(final long account) {
        try (WsClient socket = WsClient.connect(webSocketPort)) {
            socket.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"" + account + "\"}");
            final JsonNode response = socket.next(message -> !Set.of("welcome", "symbols", "heartbeat")
                    .contains(message.path("type").asText()));
            if ("error".equals(response.path("type").asText())) {
                assertThat(response.path("code").asText()).isEqualTo("STARTING");
                return;
            }
            responses++;
            final boolean isStrict = isComplete;
            claim(response, now -> {
                balances(now, account, response.path("balances"));
                assertThat(response.path("orders"))
                        .hasSize(now.account(account).openOrders().size());
                response.path("orders").forEach(order -> order(now, order, isStrict));
            });
        }
    }

    /** Returns the body. For a 503, checks the error code and the Retry-After header, and returns null. */
    private JsonNode answer(final RestClient.Response response) {
        if (response.status() == 503) {
            assertThat(response.code()).isIn("STARTING", "HISTORY_UNAVAILABLE", "SEQUENCE_NOT_REACHED", "NO_LEADER");
            assertThat(response.header("Retry-After")).isNotNull();
            return null;
        }
        assertThat(response.status()).as(response.json().toString()).isIn(200, 409);
        responses++;
        return response.json();
    }

    private void claim(final JsonNode response, final java.util.function.Consumer<Truth> claim) {
        final long sequence = response.path("sequence").asLong();
        assertThat(sequence).as("older than the gateway itself: %s", response).isGreaterThanOrEqualTo(before);
        truth.claim(sequence, now -> {
            assertThat(now.sequence()).as("a moment between two commands").isEqualTo(sequence);
            claim.accept(now);
        });
    }

    private static void order(final Truth now, final JsonNode said, final boolean isStrict) {
        final ObjectNode expected = now.order(said.path("order_id").asLong());
        if (!isStrict && !said.equals(expected)) {
            // The gateway has reported that PostgreSQL still lacks events from before the snapshot.
            assertThat(said.path("sequence").asLong())
                    .isGreaterThanOrEqualTo(expected.path("sequence").asLong());
            assertThat(said.path("fills_pending").asBoolean()
                            || said.path("fills").equals(expected.path("fills")))
                    .as(said.toString())
                    .isTrue();
            final ObjectNode rest = ((ObjectNode) said).deepCopy();
            rest.remove("fills_pending");
            for (final String name : List.of("sequence", "updated_at", "fills")) {
                rest.set(name, expected.get(name));
            }
            assertThat(rest).isEqualTo(expected);
        } else {
            assertThat(said).isEqualTo(expected);
        }
    }

    private static void balances(final Truth now, final long account, final JsonNode balances) {
        int index = 0;
        for (final BalanceView balance : now.account(account).balances()) {
            final JsonNode said = balances.path(index++);
            assertThat(said.path("available").asText()).isEqualTo(Amounts.text(balance.available()));
            assertThat(said.path("held").asText()).isEqualTo(Amounts.text(balance.held()));
        }
        assertThat(balances).hasSize(index);
    }
}
