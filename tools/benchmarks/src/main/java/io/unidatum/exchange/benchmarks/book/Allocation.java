package io.unidatum.exchange.benchmarks.book;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures the order book's heap allocation in steady state, which should be zero. */
final class Allocation {
    private static final int ROUNDS = 4;

    private Allocation() {}

    /** Runs a flow several times, emptying the book in between, and returns the bytes allocated in the last run. */
    static long ofSteadyState(final BookFlow flow) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final PooledEngine engine = new PooledEngine();
        final Reports reports = new Reports();
        long allocated = 0;
        for (int round = 0; round < ROUNDS; round++) {
            engine.run(flow, 0, flow.fill(), reports);
            final long before = threads.getCurrentThreadAllocatedBytes();
            engine.run(flow, flow.fill(), flow.messages(), reports);
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
            engine.sweep(true, Integer.MAX_VALUE - 1, reports);
            engine.sweep(false, Integer.MAX_VALUE, reports);
        }
        return allocated;
    }
}
