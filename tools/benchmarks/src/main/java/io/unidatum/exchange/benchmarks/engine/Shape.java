package io.unidatum.exchange.benchmarks.engine;

/**
 * The dimensions of the exchange under test.
 *
 * @param instruments the number of instruments; each has its own base asset, and all share one quote asset.
 * @param ticks the number of possible prices per instrument.
 * @param stepNs the cluster time between two commands, which reflects the target processing rate.
 */
record Shape(String name, int instruments, int accounts, int restingOrders, int ticks, long stepNs) {
    static final Shape SMALL = new Shape("engine", 1, 1_000, 10_000, 1 << 16, 400);
    static final Shape LARGE = new Shape("engine.large", 1_000, 1_000_000, 1_000_000, 1 << 12, 1_000);

    int priceInTheMiddle() {
        return ticks / 2;
    }
}
