package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Traders who are always there, two at each gateway, each with one order that is to be cancelled when he is gone: at
 * once, or after a minute. So no order may ever be cancelled for it, whatever happens to the exchange, unless his
 * gateway took the connection with it. Used by one thread.
 */
public final class GuardedOrders implements AutoCloseable {
    private static final long FIRST_ACCOUNT = 1_090;
    private static final Duration AT_ONCE = Duration.ZERO;
    private static final Duration LATER = Duration.ofSeconds(60);
    private static final long TEND_MS = 500;
    private static final Duration BACK = Duration.ofSeconds(30);

    private final List<GuardedOrder> orders = new ArrayList<>();
    private final ScheduledExecutorService tending =
            Executors.newScheduledThreadPool(2, Daemons.named("guarded-orders"));
    private final List<String> wrong = new ArrayList<>();

    /** Connects, and places the orders as soon as it can. */
    public GuardedOrders(final RunningExchange exchange) {
        long account = FIRST_ACCOUNT;
        for (int copy = 0; copy < exchange.copies("GATEWAYS"); copy++) {
            orders.add(new GuardedOrder(exchange, copy, account++, AT_ONCE));
            orders.add(new GuardedOrder(exchange, copy, account++, LATER));
        }
        orders.forEach(order -> tending.scheduleWithFixedDelay(order::tend, 0, TEND_MS, TimeUnit.MILLISECONDS));
    }

    /**
     * Looks whether all orders are still there, once all is well.
     *
     * @param sessionsEnded whether the cluster may have ended the sessions of its gateways.
     */
    public void check(final String after, final boolean sessionsEnded) {
        for (final GuardedOrder order : orders) {
            order.whatIsWrong(sessionsEnded).ifPresent(text -> wrong.add("after " + after + ": " + text));
        }
    }

    /** Looks for the last time, and says what was found. */
    public void judge(final Verdict verdict) {
        // Who stays away loses his order rightly, in the middle of what is judged next.
        for (final GuardedOrder order : orders) {
            try {
                Await.until("back", BACK, () -> order.whyAway().isEmpty());
            } catch (final IllegalStateException ex) {
                order.whyAway().ifPresent(wrong::add);
            }
        }
        check("the load", false);
        final int proofs = orders.stream().mapToInt(GuardedOrder::proofs).sum();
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
        tending.shutdownNow();
        orders.forEach(GuardedOrder::close);
    }
}
