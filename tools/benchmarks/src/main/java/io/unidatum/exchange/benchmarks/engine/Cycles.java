package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.runner.JournalFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** Generates the files of the {@link OrderCycle}s, and a {@link JournalFile} beside each. */
public record Cycles(int encoding, long seed) {
    /** Writes the mixed flow for a remote exchange. It names orders by client order id alone. */
    public void remote(final Path file, final int commands) throws IOException {
        write(file, Shape.SMALL, (flow, cycle) -> {
            flow.nameByClient();
            flow.fill();
            cycle.measure(() -> flow.mix(commands));
        });
    }

    /** Writes the mixed flow, which is measured with the books at their target size. */
    FlowCounts mixed(final Path file, final Shape shape, final int commands) throws IOException {
        final FlowCounts counts = write(file, shape, (flow, cycle) -> {
            flow.fill();
            cycle.measure(() -> flow.mix(commands));
        });
        counts.checkMix();
        return counts;
    }

    /** Writes the promise's flow into an empty book. */
    FlowCounts promise(final Path file, final int orders) throws IOException {
        return write(
                file, Shape.PROMISE, (flow, cycle) -> cycle.measure(() -> flow.limitOrders(orders, Integer.MAX_VALUE)));
    }

    /** Writes the promise's flow with a bounded book. All commands are measured, so that the cycle has no pause. */
    FlowCounts sustained(final Path file, final Shape shape, final int orders) throws IOException {
        return write(
                file,
                shape,
                (flow, cycle) -> cycle.measure(() -> {
                    flow.limitOrders(orders, shape.restingOrders());
                    flow.drain();
                }));
    }

    private FlowCounts write(
            final Path file, final Shape shape, final BiConsumer<CommandFlow, OrderCycle.Writer> generator)
            throws IOException {
        final Venue venue = new Venue(shape, encoding);
        try (OrderCycle.Writer cycle = new OrderCycle.Writer(file, venue.machine);
                JournalFile journal = new JournalFile(file)) {
            final CommandFlow flow = new CommandFlow(shape, venue, seed, cycle, journal);
            generator.accept(flow, cycle);
            flow.drain();
            return flow.counts;
        }
    }
}
