package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Schedule;
import io.unidatum.exchange.drills.exchange.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Connections that send signed orders of one {@link OrderKind}. An account either sells or buys, so that no order meets
 * self-trade prevention; its funds last for nine million trades. One thread reads all responses.
 */
public final class Traders implements AutoCloseable {
    private final Poller poller = new Poller();
    private final Sides sides = new Sides();
    private final List<Load.Line> lines = new ArrayList<>();
    private final int ordersPerRequest;
    private boolean areNumbered;

    private Traders(final int ordersPerRequest) throws IOException {
        this.ordersPerRequest = ordersPerRequest;
    }

    /** Opens HTTP connections, each with at most one order in flight. */
    static Traders overRest(final int port, final AccountKeys keys, final int connections, final OrderKind kind)
            throws IOException {
        final Traders traders = new Traders(1);
        for (int i = 0; i < connections; i++) {
            final RestPair pair = new RestPair(keys.of(seller(i)), keys.of(seller(i) + 1), traders.sides, kind);
            traders.lines.add(new HttpLine(traders.poller, port, pair::nextRequest, pair::onResponse));
        }
        traders.poller.start();
        return traders;
    }

    /** Logs on pairs of binary sessions, which keep their windows full of batches. */
    static Traders overBinary(final int port, final AccountKeys keys, final int pairs) throws IOException {
        return overBinary(port, keys, pairs, OrderKind.CROSSING, BinaryPair.BATCHES_IN_FLIGHT, OrderBatch.ORDERS);
    }

    /** Logs on pairs of binary sessions that send single orders. Each pair has up to {@code inFlight} in flight. */
    static Traders overBinarySingly(
            final int port, final AccountKeys keys, final int pairs, final int inFlight, final OrderKind kind)
            throws IOException {
        return overBinary(port, keys, pairs, kind, inFlight, 1);
    }

    private static Traders overBinary(
            final int port,
            final AccountKeys keys,
            final int pairs,
            final OrderKind kind,
            final int batches,
            final int orders)
            throws IOException {
        final Traders traders = new Traders(orders);
        final List<BinaryPair> sessions = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            sessions.add(new BinaryPair(traders.poller, port, keys, seller(i), traders.sides, kind, batches, orders));
        }
        // An open loop prefers the first lines, which should belong to different sessions.
        for (int batch = 0; batch < batches; batch++) {
            for (final BinaryPair pair : sessions) {
                traders.lines.add(pair.lines().get(batch));
            }
        }
        traders.poller.start();
        Await.until("the binary sessions are logged on", Duration.ofSeconds(30), () -> {
            traders.poller.check();
            return sessions.stream().allMatch(BinaryPair::isLoggedOn);
        });
        traders.areNumbered = sessions.stream().allMatch(BinaryPair::isNumbered);
        return traders;
    }

    /** Whether all orders are sent as numbered commands, which an earlier build may not take. */
    boolean areNumbered() {
        return areNumbered;
    }

    /** Returns the interval between requests that results in the given order rate. */
    public long intervalNs(final double ordersPerSecond) {
        return Math.max(1, Math.round(ordersPerRequest * 1e9 / ordersPerSecond));
    }

    /** Makes the thread that reads responses pause between reads. */
    public void readEvery(final long intervalNs) {
        poller.pause(intervalNs);
    }

    /** Sends requests back to back on all connections, at least one on each. */
    public Sample closed(final long durationNs) throws InterruptedException {
        return Load.start(lines, durationNs).await();
    }

    /** Sends each request at its time, on any free connection. */
    public Sample open(final Schedule schedule) throws InterruptedException {
        return Load.open(lines, schedule);
    }

    /** Does the same, and passes each request's delay in ns before it was sent to {@code delays}. */
    public Sample open(final Schedule schedule, final LongConsumer delays) throws InterruptedException {
        return Load.open(lines, schedule, delays);
    }

    @Override
    public void close() throws IOException {
        poller.close();
    }

    /** Returns the selling account of a pair. The next account buys. */
    private static int seller(final int pair) {
        return AccountKeys.FIRST_ACCOUNT + 2 * pair % AccountKeys.ACCOUNTS;
    }
}
