package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures a build that runs beside another. Each measurement is cut into slices, because a shared machine's speed can
 * change by more than the builds' difference within a minute. Each build bears the cost of the other at rest, so only
 * the ratios are comparable with other runs.
 */
final class FeedSlices {
    private static final int SLICES = 5;

    private final List<Turns.Step> steps = new ArrayList<>();
    private final Contender contender;
    private final FeedPlan plan;
    private final FeedFigures figures;
    private FeedExchange exchange;

    @FunctionalInterface
    private interface Slice {
        Sample measure() throws IOException, InterruptedException;
    }

    private FeedSlices(final Contender contender, final Settings settings, final FeedPlan plan) {
        this.contender = contender;
        this.plan = plan;
        figures = new FeedFigures(contender.isEarlier() ? "earlier" : "this", contender.figures());
        steps.add(() -> start(settings));
        steps.add(this::saturate);
        if (plan.hasOrders()) {
            addSlices("rest_order", () -> exchange.restOrders(plan.ordersNs() / SLICES));
            addSlices("binary_order", () -> exchange.binaryOrders(plan.ordersNs() / SLICES));
        }
        for (final FeedCase feedCase : plan.comparedCases()) {
            addSlices(feedCase.name(), () -> updates(feedCase));
        }
    }

    static Turns of(final Contender contender, final Settings settings, final FeedPlan plan) {
        return Turns.of(new FeedSlices(contender, settings, plan).steps);
    }

    private void start(final Settings settings) throws IOException, InterruptedException {
        exchange = new FeedExchange(contender.build(), plan.comparedCases(), settings, plan, contender.cleanup());
    }

    private void saturate() throws IOException, InterruptedException {
        figures.putThroughput(exchange.throughput());
        if (plan.hasIdle()) {
            figures.put("idle_processors", "processors", exchange.idleCost().processors());
        }
    }

    /** Both builds are offered half of what the slower one sustains. */
    private Sample updates(final FeedCase feedCase) throws IOException, InterruptedException {
        final double sustainable = Math.min(
                contender.figures().get(FeedFigures.SUSTAINABLE),
                contender.otherFigures().get(FeedFigures.SUSTAINABLE));
        return exchange.updates(feedCase, sustainable / 2, plan.samples() / SLICES, plan.maxNs() / SLICES)
                .samples()
                .fromTimestamp();
    }

    private void addSlices(final String name, final Slice slice) {
        final Sample total = new Sample();
        for (int i = 1; i <= SLICES; i++) {
            final boolean isLast = i == SLICES;
            steps.add(() -> {
                total.add(slice.measure());
                if (isLast) {
                    figures.putLatency(name, total);
                }
            });
        }
    }
}
