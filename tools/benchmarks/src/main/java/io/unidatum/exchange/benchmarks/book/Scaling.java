package io.unidatum.exchange.benchmarks.book;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs the mixed flow on books of increasing depth and price range. The cost of operations near the touch should not
 * depend on the rest of the book.
 */
final class Scaling {
    record Size(int resting, int dormant, int scale) {
        @Override
        public String toString() {
            return String.format("%,d orders, prices %,d apart", resting + dormant, scale);
        }
    }

    private static final List<Size> SIZES = List.of(
            new Size(1_000, 0, 1),
            new Size(1_000, 0, 100),
            new Size(1_000, 10_000, 1),
            new Size(1_000, 100_000, 1),
            new Size(1_000, 1_000_000, 1),
            new Size(1_000, 1_000_000, 100));

    private Scaling() {}

    /** Returns the median CPU time per message in ns for each size. The runs of the sizes are interleaved. */
    static List<Double> run(final int messages, final int turns, final int warmUps, final long seed) {
        final List<BookFlow> flows = new ArrayList<>();
        for (final Size size : SIZES) {
            flows.add(Flows.mixed(messages, size.resting, size.dormant, size.scale, seed));
        }
        final Supplier<BookEngine> ours = PooledEngine::new;
        final Contest contest = new Contest(List.of(ours), 1, 0);
        final List<List<Double>> times = new ArrayList<>();
        flows.forEach(flow -> times.add(new ArrayList<>()));
        for (int turn = -warmUps; turn < turns; turn++) {
            for (int i = 0; i < flows.size(); i++) {
                final double nanos =
                        contest.run(flows.get(i), new Reports()).get(0).median();
                if (turn >= 0) {
                    times.get(i).add(nanos);
                }
            }
        }
        return times.stream().map(Contest::median).toList();
    }

    static List<Size> sizes() {
        return SIZES;
    }
}
