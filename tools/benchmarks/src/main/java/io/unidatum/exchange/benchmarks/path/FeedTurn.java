package io.unidatum.exchange.benchmarks.path;

import java.io.IOException;

/** Measures one build of the exchange while nothing else runs, and relates it to the {@link FeedLimits}. */
final class FeedTurn {
    private FeedTurn() {}

    static FeedFigures measure(final FeedExchange exchange, final FeedPlan plan, final FeedFigures limits)
            throws IOException, InterruptedException {
        final FeedFigures figures = new FeedFigures("alone");
        final Throughput throughput = exchange.throughput();
        figures.putThroughput(throughput);
        if (plan.hasOrders()) {
            figures.putLatency("rest_order", exchange.restOrders(plan.ordersNs()));
            figures.putLatency("binary_order", exchange.binaryOrders(plan.ordersNs()));
        }
        if (plan.hasIdle()) {
            exchange.idleCost().addTo(figures.asMap());
        }
        try (CommitTimes commits = exchange.readCommitTimes()) {
            for (final FeedCase feedCase : plan.cases()) {
                final String name = feedCase.name();
                commits.reset();
                final FeedExchange.Updates updates =
                        exchange.updates(feedCase, throughput.perSecond() / 2, plan.samples(), plan.maxNs());
                if (updates.load() != null) {
                    figures.put(
                            name + "_load_per_second",
                            "orders/s",
                            updates.load().acknowledgedPerSecond());
                }
                figures.putLatency(name, updates.samples().fromTimestamp());
                figures.putLatency(name + "_commit", commits.join(updates.samples()));
                final double limit = limits.median(FeedLimits.nameFor(feedCase.subscribers()));
                figures.put(name + "_commit_to_limit", "x", figures.median(name + "_commit") / limit);
            }
        }
        return figures;
    }
}
