package io.unidatum.exchange.benchmarks.book;

import java.util.Arrays;
import java.util.Locale;
import org.apache.commons.math3.random.MersenneTwister;

/**
 * The five flows of the Matching Engine Algorithm Performance Challenge by Flash One Technologies ({@value #SOURCE},
 * MIT licence), with the hashes that it publishes for their reports. The hashes hold only if the same random numbers
 * are drawn in the same order, so nothing here may be rearranged.
 */
enum PublicFlow {
    STATIC(0, "9803843ee404fc29c9a0aa5614f8f0d5a58b5c44fcac9ef89067886fcaaa30d1"),
    NORMAL(0.02, "e9b2e3926854410b01a035aeb25dd05f1e597c233be8263de9eb49b6713d367e"),
    SWING_25(0.25, "61a84be9469661bd039e00dbc9a7c011e70b6ace37aadfe60045ea083b05f4df"),
    SWING_40(0.40, "3cb0175e7982ff09ea220d1feaee3844cf9116a5ce455757879dea1d880b9b9f"),
    FLASH_CRASH(0.60, "cff8d3f94b709fc64a8b2058a6ca4fb6920364904796e46906895e362d2bb16b");

    static final String SOURCE = "github.com/flash1-dev/matching-engine-benchmark at 41656c8";
    private static final int PUBLISHED_ORDERS = 1_000_000;
    private static final int PUBLISHED_SEED = 23;
    private static final double FIRST_PRICE = 167.52;
    private static final double TICK = 0.005;
    private static final int DEPTHS = 800;

    /** Standard deviation of the logarithm of the price over the whole flow. */
    private final double swing;

    private final String hash;

    PublicFlow(final double swing, final String hash) {
        this.swing = swing;
        this.hash = hash;
    }

    /** Returns the flow's name in the public benchmark. */
    String scenario() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the expected hash of the reports for {@link #published}. */
    String hash() {
        return hash;
    }

    BookFlow published() {
        return generate(PUBLISHED_ORDERS, PUBLISHED_SEED);
    }

    /**
     * Generates the flow. Order prices follow a random walk, whose first half prices the buys and whose second half
     * prices the sells. The orders are then shuffled.
     */
    BookFlow generate(final int orders, final int seed) {
        final Draws draws = new Draws(seed);
        final double[] weights = depthWeights();
        final double step = swing / Math.sqrt(orders);
        final Order[] arrivals = new Order[orders];
        double middle = FIRST_PRICE;
        for (int i = 0; i < orders; i++) {
            middle *= StrictMath.exp(step * draws.normal() - step * step / 2);
            final int found = Arrays.binarySearch(weights, draws.uniform() * weights[DEPTHS - 1]);
            final int distance = 1 + (found < 0 ? ~found : found);
            final boolean sell = i >= orders / 2;
            final long price = Math.round(middle / TICK) + (sell ? distance : -distance);
            arrivals[i] = new Order(i + 1, sell, Math.max(1, price), 1 + draws.below(100));
        }
        for (int i = orders - 1; i > 0; i--) {
            final int other = draws.below(i + 1);
            final Order order = arrivals[other];
            arrivals[other] = arrivals[i];
            arrivals[i] = order;
        }
        final FlowWriter flow = new FlowWriter();
        for (final Order order : arrivals) {
            order.live(draws, flow);
        }
        return flow.build(scenario(), 0);
    }

    /** Returns cumulative weights by distance from the mid price: a power law with a peak eight ticks out. */
    private static double[] depthWeights() {
        final double[] weights = new double[DEPTHS];
        double sum = 0;
        for (int depth = 0; depth < DEPTHS; depth++) {
            sum += StrictMath.pow(depth + 1, -2.23) + 5 * StrictMath.exp(-0.5 * (depth - 8) * (depth - 8));
            weights[depth] = sum;
        }
        return weights;
    }

    private record Order(int id, boolean sell, long price, int quantity) {
        /** Writes all messages of this order. As in the public benchmark, they precede those of the next order. */
        void live(final Draws draws, final FlowWriter flow) {
            final boolean immediate = draws.chance(0.15);
            flow.write(BookFlow.head(immediate ? BookFlow.NEW_IOC : BookFlow.NEW_GTC, sell, 0), id, price, quantity);
            if (immediate) {
                return;
            }
            final boolean replaced = draws.happens(0.20);
            final long newPrice = replaced && draws.chance(0.80) ? price + (sell ? -1 : 1) : price;
            if (replaced) {
                flow.write(BookFlow.head(BookFlow.REPLACE, sell, 0), id, newPrice, quantity + 1);
            }
            if (!draws.happens(0.95)) {
                return;
            }
            flow.write(BookFlow.head(BookFlow.CANCEL, sell, 0), id, 0, 0);
            // These two messages follow the cancel, so they are rejected.
            if (draws.happens(0.02)) {
                flow.write(BookFlow.head(BookFlow.CANCEL, sell, 0), id, 0, 0);
            }
            if (replaced && draws.happens(0.02)) {
                flow.write(BookFlow.head(BookFlow.REPLACE, sell, 0), id, newPrice, quantity + 1);
            }
        }
    }

    private static final class Draws {
        private final MersenneTwister random;

        Draws(final int seed) {
            random = new MersenneTwister(seed);
        }

        /** Builds a 53-bit fraction from 27 bits of one random word and 26 of the next. */
        double uniform() {
            return ((long) (random.nextInt() >>> 5) << 26 | random.nextInt() >>> 6) * 0x1p-53;
        }

        double normal() {
            return Math.sqrt(-2 * StrictMath.log(uniform())) * StrictMath.cos(2 * Math.PI * uniform());
        }

        int below(final int bound) {
            return (int) (uniform() * bound);
        }

        boolean chance(final double probability) {
            return uniform() < probability;
        }

        /**
         * Decides at random whether a message is sent. If it is, this also draws a delay and discards it, so that the
         * random sequence stays identical to that of the public benchmark.
         */
        boolean happens(final double probability) {
            final boolean happens = chance(probability);
            if (happens) {
                uniform();
            }
            return happens;
        }
    }
}
