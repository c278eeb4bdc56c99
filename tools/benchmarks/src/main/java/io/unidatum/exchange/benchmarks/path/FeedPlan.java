package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Settings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What the feed benchmark measures, from its settings.
 *
 * @param hasOrders whether single orders are timed.
 * @param hasIdle whether the cost at rest is measured.
 * @param connections how many REST connections warm the exchange up.
 * @param samples how many updates a case times, unless that takes longer than {@code maxNs}.
 */
record FeedPlan(
        List<FeedCase> cases,
        boolean hasOrders,
        boolean hasIdle,
        int connections,
        int samples,
        long maxNs,
        long warmUpNs,
        long loadNs) {
    private static final String ALL = "all";
    private static final String ORDERS = "orders";
    private static final String IDLE = "idle";
    private static final long ORDERS_NS = TimeUnit.SECONDS.toNanos(6);

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if a part selects nothing.
     */
    static FeedPlan of(final Settings settings) {
        final List<FeedCase> known = FeedCase.all(settings.count("SUBSCRIBERS", 1_000, 2));
        final List<String> parts = settings.words("PART", ALL);
        for (final String part : parts) {
            if (!Set.of(ALL, ORDERS, IDLE).contains(part) && known.stream().noneMatch(one -> one.isSelectedBy(part))) {
                throw new IllegalArgumentException("PART=" + part + " is neither all, orders or idle, nor words of a"
                        + " name such as " + known.get(1).name());
            }
        }
        final boolean isAll = parts.contains(ALL);
        return new FeedPlan(
                known.stream()
                        .filter(one -> isAll || parts.stream().anyMatch(one::isSelectedBy))
                        .toList(),
                isAll || parts.contains(ORDERS),
                isAll || parts.contains(IDLE),
                HttpParts.connections(settings),
                settings.count("SAMPLES", 2_000, 1),
                TimeUnit.SECONDS.toNanos(settings.number("DURATION_S", 120, 1)),
                TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 40, 1)),
                Limits.loadNs(settings));
    }

    /** Returns the cases in which an earlier build is compared: trades and books for one subscriber. */
    List<FeedCase> comparedCases() {
        return cases.stream()
                .filter(one -> one.subscribers() == 1 && one.channel().isCompared())
                .toList();
    }

    /** Returns the time for each measurement of orders, and for the bare round trip. */
    long ordersNs() {
        return Math.min(ORDERS_NS, maxNs);
    }

    /** Returns the numbers of subscribers that occur, in ascending order. */
    List<Integer> audiences() {
        return cases.stream().map(FeedCase::subscribers).distinct().sorted().toList();
    }
}
