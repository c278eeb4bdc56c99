package io.unidatum.exchange.apitests.cancels;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.elementsOf;
import static io.unidatum.exchange.testing.property.Generators.uniformIntegers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.cancels.TimedClient.Answer;
import io.unidatum.exchange.apitests.cancels.TimedClient.Cancel;
import io.unidatum.exchange.apitests.cancels.TimedClient.Market;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Inputs;
import io.unidatum.exchange.testing.property.Property;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * States the rule of cancels for every protocol: a cancel ends each order that was sent before it, and its answer never
 * hides an order that it has spared. The gateway cannot tell a delay from a slow clock, so earlier timestamps stand for
 * both.
 */
class CancelRuleTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(36);

    private static final Market MARKET = new Market(361, "DEC36");
    private static final long LONGEST_WINDOW_MS = 30_000;

    /** The gateway only estimates the cluster's time. */
    private static final long ESTIMATE_MS = 1_000;

    /** What a busy machine may take from an order's window, or add to the lag of a FIX session's logon. */
    private static final int PATIENCE_MS = 7_000;

    @Test
    void shouldEndEveryEarlierOrderAndHideNoSparedOne() {
        onSharedExchange(3);
    }

    @Test
    @Slow
    void shouldHoldForManyDelaysWindowsAndClocks() {
        onSharedExchange(60);
    }

    @Test
    @Slow
    void shouldFailASpotMassCancelThatHasEndedOnlySomeOrders() throws IOException {
        final long account = SANDBOX.firstAccount() + 1;
        final long apiKey = SANDBOX.exchange().createApiKey(account, true, true);
        final RestClient rest = SANDBOX.rest().as(account);
        rest.order("buy", "1", "5");
        final long cutoffMs = System.currentTimeMillis() + ESTIMATE_MS;
        await().until(() -> System.currentTimeMillis() > cutoffMs + ESTIMATE_MS);
        final String newer = rest.order("buy", "1", "6").text("order_id");

        try (TimedClient client = TimedRoute.SPOT_REST.connect(SANDBOX.sharedGateway(), MARKET, account, apiKey)) {
            final Answer answer = client.cancel(Cancel.MASS, cutoffMs - LONGEST_WINDOW_MS - 1, 1);

            assertThat(answer.reportsSparing()).as("%s", answer).isTrue();
        }
        assertThat(rest.get("/api/v1/orders?status=open").json().findValuesAsText("order_id"))
                .containsExactly(newer);
    }

    @Test
    @Slow
    void shouldFailAFirmsMassCancelAndItsRetryWithBothCounts() {
        final RestClient rest = SANDBOX.rest().as(SANDBOX.firstAccount() + 2);
        rest.order("buy", "1", "5");
        // On the order's own connection, the cancel would count as new.
        final RestClient late = SANDBOX.rest(SANDBOX.gateway(ctx -> {})).as(SANDBOX.firstAccount() + 2);
        final long nowMs = System.currentTimeMillis();

        for (final long timeMs : new long[] {nowMs - 60_000, nowMs}) {
            final RestClient.Response response = late.with("Idempotency-Key", "late")
                    .with("X-Client-Time", Long.toString(timeMs))
                    .delete("/api/v1/orders?all=true&firm=true");

            assertThat(response.status()).isEqualTo(401);
            assertThat(response.code()).isEqualTo("STALE_TIMESTAMP");
            assertThat(response.json().get("error").toString())
                    .contains("\"cancelled_orders\":0", "\"spared_orders\":1");
        }
        assertThat(rest.delete("/api/v1/orders?all=true&firm=true").text("cancelled_orders"))
                .isEqualTo("1");
    }

    private static void onSharedExchange(final int tries) {
        final EdgeGateway gateway = SANDBOX.gateway(ctx -> openPorts(ctx, SANDBOX.books()));
        new Trader(SANDBOX.exchange(), gateway, MARKET, SANDBOX.firstAccount()).check(tries);
    }

    private static void openPorts(final GatewayContext ctx, final Books books) {
        books.configure(ctx);
        ctx.fix.port = 0;
        ctx.binary.port = 0;
    }

    private record Trader(Exchange exchange, EdgeGateway gateway, Market market, long account) {
        void check(final int tries) {
            FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), account);
            final long apiKey = exchange.createApiKey(account, true, true);
            Property.tries(tries).check(inputs -> {
                for (final TimedRoute route : TimedRoute.values()) {
                    check(route, apiKey, inputs);
                }
            });
        }

        private void check(final TimedRoute route, final long apiKey, final Inputs inputs) throws IOException {
            final List<Cancel> cancels =
                    Stream.of(Cancel.values()).filter(route::offers).toList();
            final Cancel cancel = inputs.draw(route + " cancel", elementsOf(cancels));
            final List<TimedRoute> routes = Stream.of(TimedRoute.values())
                    .filter(other -> other.offers(cancel))
                    .toList();
            final boolean isSameConnection = inputs.draw("same connection", booleans());
            final TimedRoute orderRoute = isSameConnection ? route : inputs.draw("order's route", elementsOf(routes));
            final long orderWindowMs = Math.max(PATIENCE_MS, window(inputs, "order's window", orderRoute));
            final long orderDelayMs = between(inputs, "order's delay", 0, orderWindowMs - PATIENCE_MS);
            final long windowMs = window(inputs, "cancel's window", route);
            final long lagMs = between(inputs, "cancel's delay and clock error", -PATIENCE_MS, 100_000);

            final RestClient rest = new RestClient(gateway.restPort()).as(account);
            assertThat(rest.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
            final Market own = market.withNewOrderName();
            try (TimedClient canceller = route.connect(gateway, own, account, apiKey);
                    TimedClient other = orderRoute.connect(gateway, own, account, apiKey)) {
                final long beforeMs = System.currentTimeMillis();
                (isSameConnection ? canceller : other).place(cancel, beforeMs - orderDelayMs, orderWindowMs);
                final long afterMs = System.currentTimeMillis();
                // The binary port refuses a deadline that is too far ahead.
                final long timeMs = Math.min(beforeMs - lagMs, beforeMs + TimedRoute.BINARY.maxWindowMs - windowMs);
                final Answer answer = canceller.cancel(cancel, timeMs, windowMs);

                final long cutoffMs = timeMs + windowMs + LONGEST_WINDOW_MS;
                final boolean isOpen = hasOpenOrder(rest);
                if (isSameConnection || afterMs + ESTIMATE_MS < cutoffMs) {
                    assertThat(isOpen).as("open after %s", answer).isFalse();
                } else if (beforeMs > cutoffMs + PATIENCE_MS) {
                    assertThat(isOpen).as("spared by %s", answer).isTrue();
                }
                assertThat(answer.reportsSparing()).as("%s", answer).isEqualTo(isOpen);
            }
        }

        private boolean hasOpenOrder(final RestClient rest) {
            exchange.awaitSeen(gateway.readModel().journalEnd().join());
            return !rest.get("/api/v1/orders?status=open").json().get("orders").isEmpty();
        }

        private static long window(final Inputs inputs, final String name, final TimedRoute route) {
            return between(inputs, name, route.minWindowMs, route.maxWindowMs);
        }

        private static long between(final Inputs inputs, final String name, final long min, final long max) {
            return inputs.draw(name, uniformIntegers((int) min, (int) max));
        }
    }
}
