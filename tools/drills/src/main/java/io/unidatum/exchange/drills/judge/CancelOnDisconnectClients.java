package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Detects spurious cancel-on-disconnect. Each gateway has two persistent clients with one order each, with grace
 * periods of zero and one minute. No fault may cancel these orders, except that an order without a grace period may be
 * cancelled if its connection or its gateway's session was lost. Not thread safe.
 */
public final class CancelOnDisconnectClients implements AutoCloseable {
    private static final long FIRST_ACCOUNT = 1_090;
    private static final Duration AT_ONCE = Duration.ZERO;
    private static final Duration LATER = Duration.ofSeconds(60);
    private static final long MAINTENANCE_INTERVAL_MS = 500;
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

    private final List<CancelOnDisconnectClient> orders = new ArrayList<>();
    private final ScheduledExecutorService scheduler =
            Executors.newScheduledThreadPool(2, Daemons.named("guarded-orders"));
    private final List<String> wrong = new ArrayList<>();

    /** Connects, and places the orders as soon as it can. */
    public CancelOnDisconnectClients(final RunningExchange exchange) {
        long account = FIRST_ACCOUNT;
        for (int copy = 0; copy < exchange.copies("GATEWAYS"); copy++) {
            orders.add(new CancelOnDisconnectClient(exchange, copy, account++, AT_ONCE));
            orders.add(new CancelOnDisconnectClient(exchange, copy, account++, LATER));
        }
        orders.forEach(order ->
                scheduler.scheduleWithFixedDelay(order::maintain, 0, MAINTENANCE_INTERVAL_MS, TimeUnit.MILLISECONDS));
    }

    /**
     * Checks that the orders survived. Call once the exchange is healthy.
     *
     * @param sessionsEnded whether the cluster may have ended the sessions of its gateways.
     */
    public void check(final String after, final boolean sessionsEnded) {
        for (final CancelOnDisconnectClient order : orders) {
            order.findViolation(sessionsEnded).ifPresent(text -> wrong.add("after " + after + ": " + text));
        }
    }

    /** Runs a final check and adds the results to the verdict. */
    public void judge(final Verdict verdict) {
        // Wait for all clients to reconnect; otherwise a legitimate cancel could occur during the later checks.
        for (final CancelOnDisconnectClient order : orders) {
            try {
                Await.until(
                        "back", RECOVERY_TIMEOUT, () -> order.disconnectReason().isEmpty());
            } catch (final IllegalStateException ex) {
                order.disconnectReason().ifPresent(wrong::add);
            }
        }
        check("the load", false);
        final int proofs =
                orders.stream().mapToInt(CancelOnDisconnectClient::proofs).sum();
        if (proofs == 0) {
            wrong.add("none of " + orders.size() + " clients had an order to look at");
        }
        verdict.check(
                "no order was cancelled by disconnect while its client was there (" + orders.size()
                        + " clients, looked at " + proofs + " times)",
                wrong);
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
        orders.forEach(CancelOnDisconnectClient::close);
    }
}
