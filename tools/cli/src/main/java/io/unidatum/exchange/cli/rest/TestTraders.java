package io.unidatum.exchange.cli.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.VertxRestDriver;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.runtime.health.HealthJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** Helpers for the commands that trade with test accounts. Stateless. */
public final class TestTraders {
    private static final long FIRST_ACCOUNT = 1001;
    private static final long LAST_ACCOUNT = 1100;
    private static final Duration CANCEL_TIMEOUT = Duration.ofMinutes(2);
    private static final int PAGE = 100;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private TestTraders() {}

    public static long[] allAccounts() {
        return LongStream.rangeClosed(FIRST_ACCOUNT, LAST_ACCOUNT).toArray();
    }

    /**
     * Makes sure that test accounts can trade.
     *
     * @throws UserError if they cannot.
     */
    public static void requireTestAccounts(final VertxRestDriver rest) {
        final RestResponse response = rest.call(RestRequest.get("/health", 0));
        final GatewayHealth health = HealthJson.readOrEmpty(response.body(), GatewayHealth.class);
        if (!health.acceptingOrders()) {
            throw new UserError("the exchange does not accept orders now: see its /health");
        }
        if (!health.developmentMode()) {
            throw new UserError(
                    "the exchange runs without test accounts: set ENABLE_TEST_ACCOUNTS=true and restart it");
        }
    }

    /**
     * Cancels all open orders of some accounts.
     *
     * @param symbol of the instrument, null for all.
     * @return how many were cancelled.
     * @throws UserError if an order cannot be cancelled, or an account still has open orders after two minutes.
     */
    public static int cancelAll(final VertxRestDriver rest, final long[] accounts, final String symbol) {
        return cancelAll(rest, accounts, symbol, CANCEL_TIMEOUT);
    }

    static int cancelAll(
            final VertxRestDriver rest, final long[] accounts, final String symbol, final Duration timeout) {
        int cancelled = 0;
        for (final long account : accounts) {
            final long deadlineNs = System.nanoTime() + timeout.toNanos();
            int found = cancelPage(rest, account, symbol);
            while (found > 0) {
                if (System.nanoTime() - deadlineNs >= 0) {
                    throw new UserError("test account " + account + " still has open orders after "
                            + timeout.toSeconds() + " s: check /health, and stop any program that trades for it");
                }
                cancelled += found;
                found = cancelPage(rest, account, symbol);
            }
        }
        return cancelled;
    }

    private static int cancelPage(final VertxRestDriver rest, final long account, final String symbol) {
        final String filter = symbol == null ? "" : "&symbol=" + RestRequest.escape(symbol);
        final JsonNode page = rest.get("/api/v1/orders?status=open&limit=" + PAGE + filter, account);
        final JsonNode orders = page.isArray() ? page : page.path("orders");
        final List<CompletableFuture<RestResponse>> responses = new ArrayList<>();
        for (final JsonNode order : orders) {
            responses.add(rest.send(new RestRequest(
                    "DELETE", "/api/v1/orders/" + order.path("order_id").asText(), account, null, null)));
        }
        int cancelled = 0;
        for (final CompletableFuture<RestResponse> future : responses) {
            final RestResponse response = future.join();
            if (response.isOk()) {
                cancelled++;
            } else if (response.status() < RestResponse.TOO_MANY
                    && response.status() != 404
                    && response.status() != 409) {
                throw new UserError("an order left resting cannot be cancelled: " + response.error());
            }
        }
        if (cancelled < responses.size()) {
            LockSupport.parkNanos(RETRY_NS);
        }
        return responses.isEmpty() ? 0 : Math.max(1, cancelled);
    }
}
