package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.Test;

/** Tests what clients see of a market that refuses orders although no operator has changed its status. */
@Slow
class SuspendedMarketTest {
    /** No such member runs, so none corrects the reports. */
    private static final short MEMBER = 1;

    @Test
    void shouldShowCancelOnlyWhileTheDisksAreFull() {
        try (InProcessExchange exchange = new ExchangeBuilder()
                        .fundedAccounts(1)
                        .marketData(ctx -> {})
                        .gateway(Exchange::configure)
                        .launch();
                TestSession node = exchange.cluster().connect(exchange.register(Role.NODE));
                WsClient socket = WsClient.connect(exchange.gateway().webSocketPort())) {
            exchange.commit(TestCommands.setRetention(0, 1));
            final RestClient rest = new RestClient(exchange.gateway().restPort(), "DEC/USD").as(1001);
            rest.awaitReady();
            final String orderId = rest.order("buy", "1", "50").text("order_id");
            socket.send(RestClient.object("'type':'subscribe','channel':'orderbook','symbol':'DEC/USD'"));
            socket.next("subscribed");

            report(node, SpaceState.SCARCE);

            awaitStatus(rest, socket, "cancel_only", "CANCEL_ONLY");
            assertThat(rest.order("buy", "1", "50").code()).isEqualTo("ORDER_ENTRY_SUSPENDED");
            assertThat(rest.delete("/api/v1/orders/" + orderId).text("status")).isEqualTo("cancelled");

            report(node, SpaceState.AMPLE);

            awaitStatus(rest, socket, "open", "TRADING");
            assertThat(rest.order("buy", "1", "50").status()).isEqualTo(201);
        }
    }

    private static void report(final TestSession node, final SpaceState state) {
        ExchangeTestCluster.accept(node, Exchange.command(0, command -> command.reportJournalSpace()
                .memberId(MEMBER)
                .state(state)
                .freeBytes(0)));
    }

    private static void awaitStatus(
            final RestClient rest, final WsClient socket, final String status, final String spotStatus) {
        socket.next(message -> message.path("status").asText().equals(status));
        await().untilAsserted(() -> {
            assertThat(rest.get("/api/v1/market/symbols").json().findValuesAsText("status"))
                    .contains(status);
            assertThat(rest.get("/api/v3/exchangeInfo?symbol=DECUSD").json().findValuesAsText("status"))
                    .containsExactly(spotStatus);
        });
    }
}
