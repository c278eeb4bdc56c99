package io.unidatum.exchange.benchmarks.book;

/**
 * An order book under test. Each implementation has its own message loop, so that one engine's JIT profile does not
 * slow another.
 */
interface BookEngine {
    /** Returns the name shown in the results table. */
    String name();

    /** Processes a range of the flow's messages and reports the resulting events. */
    void run(BookFlow flow, int from, int to, Reports reports);

    /** Trades against all resting orders of one side, so that the trade digest also covers the final book. */
    void sweep(boolean sell, long orderId, Reports reports);
}
