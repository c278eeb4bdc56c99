package io.unidatum.exchange.benchmarks.book;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs one flow through several engines in alternating turns, measuring thread CPU time. Each turn uses a new book that
 * is filled before timing starts. Both sides are swept afterwards, so equal trade digests also show that the engines
 * held the same orders in the same priority.
 */
final class Contest {
    /** The engines to compare; this project's engine comes first. */
    static final List<Supplier<BookEngine>> ENGINES = List.of(PooledEngine::new, ExchangeCoreEngine::new);

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final List<Supplier<BookEngine>> engines;
    private final int turns;
    private final int warmUps;

    Contest(final List<Supplier<BookEngine>> engines, final int turns, final int warmUps) {
        this.engines = engines;
        this.turns = turns;
        this.warmUps = warmUps;
    }

    /**
     * Runs all turns and returns one result per engine, in engine order.
     *
     * @throws IllegalStateException if the engines' trades differ.
     */
    List<Result> run(final BookFlow flow, final Reports reports) {
        final List<Result> results = new ArrayList<>();
        for (final Supplier<BookEngine> engine : engines) {
            results.add(new Result(engine.get().name()));
        }
        for (int turn = -warmUps; turn < turns; turn++) {
            for (int i = 0; i < engines.size(); i++) {
                // Reverse the order of the engines on every other turn.
                final int engine = (turn & 1) == 0 ? i : engines.size() - 1 - i;
                final Result result = results.get(engine);
                final double nanos = turn(engines.get(engine).get(), flow, reports, result);
                if (turn >= 0) {
                    result.turns.add(nanos);
                }
            }
            check(flow, results);
        }
        return results;
    }

    static double median(final List<Double> values) {
        final List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private double turn(final BookEngine engine, final BookFlow flow, final Reports reports, final Result result) {
        reports.clear();
        System.gc();
        engine.run(flow, 0, flow.fill(), reports);
        final long tradesBefore = reports.trades;
        final long bytesBefore = threads.getCurrentThreadAllocatedBytes();
        final long before = threads.getCurrentThreadCpuTime();
        engine.run(flow, flow.fill(), flow.messages(), reports);
        final long nanos = threads.getCurrentThreadCpuTime() - before;
        result.bytesPerMessage = (threads.getCurrentThreadAllocatedBytes() - bytesBefore) / (double) flow.measured();
        result.tradesPerMessage = (reports.trades - tradesBefore) / (double) flow.measured();
        engine.sweep(true, Integer.MAX_VALUE - 1, reports);
        engine.sweep(false, Integer.MAX_VALUE, reports);
        result.digest = reports.digest;
        result.trades = reports.trades;
        return nanos / (double) flow.measured();
    }

    private static void check(final BookFlow flow, final List<Result> results) {
        final Result first = results.get(0);
        for (final Result other : results) {
            if (other.digest != first.digest || other.trades != first.trades) {
                throw new IllegalStateException("the trades of flow " + flow.name() + " differ: " + first.name
                        + " made "
                        + first.trades + " with digest " + Long.toHexString(first.digest) + ", " + other.name + " made "
                        + other.trades + " with digest " + Long.toHexString(other.digest));
            }
        }
    }

    /** The measurements of one engine. */
    static final class Result {
        private final String name;
        private final List<Double> turns = new ArrayList<>();
        private double bytesPerMessage;
        private double tradesPerMessage;
        private long digest;
        private long trades;

        private Result(final String name) {
            this.name = name;
        }

        String name() {
            return name;
        }

        long digest() {
            return digest;
        }

        double bytesPerMessage() {
            return bytesPerMessage;
        }

        double tradesPerMessage() {
            return tradesPerMessage;
        }

        /** Returns the CPU time per message in the median turn, in ns. */
        double median() {
            return Contest.median(turns);
        }

        double min() {
            return Collections.min(turns);
        }

        double max() {
            return Collections.max(turns);
        }
    }
}
