package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** A test account's requests for deposits and withdrawals. Each is repeated until the exchange accepts it. */
public final class FundsRequests {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String WITHDRAWALS = "/api/v1/account/withdrawals";

    private FundsRequests() {}

    /** Requests an account's deposit address. */
    public static String address(final RunningExchange exchange, final long account, final String asset) {
        return retryUntilAccepted(() -> exchange.trader(account).get("/api/v1/account/deposit-address?asset=" + asset))
                .text("address");
    }

    /**
     * Requests a withdrawal.
     *
     * @param amount the amount in units of 10<sup>-8</sup>.
     * @param address must be unique, since it is also the idempotency key.
     */
    public static void withdraw(
            final RunningExchange exchange,
            final long account,
            final String asset,
            final long amount,
            final String address) {
        final ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("asset", asset)
                .put("amount", BigDecimal.valueOf(amount, 8).toPlainString())
                .put("address", address);
        retryUntilAccepted(() -> exchange.trader(account).post(WITHDRAWALS, body, address));
    }

    private static RestResponse retryUntilAccepted(final Supplier<RestResponse> request) {
        final AtomicReference<RestResponse> response = new AtomicReference<>();
        final List<String> problems = Await.problems("a request is answered", TIMEOUT, () -> {
            try {
                response.set(request.get());
            } catch (final UncheckedIOException ex) {
                return false;
            }
            return response.get().status() / 100 == 2;
        });
        if (!problems.isEmpty()) {
            throw new IllegalStateException(problems + ": " + response.get());
        }
        return response.get();
    }
}
