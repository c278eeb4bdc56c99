package io.unidatum.exchange.benchmarks.engine;

/**
 * The dimensions of the exchange under test.
 *
 * @param instruments the number of instruments; each has its own base asset, and all share one quote asset.
 * @param ticks the number of possible prices per instrument.
 * @param stepNs the cluster time between two commands, which reflects the target processing rate.
 */
record Shape(String name, int instruments, int accounts, int restingOrders, int ticks, long stepNs) {
    static final long PROMISED_ORDERS_PER_SECOND = 1_100_000;
    static final long PROMISED_STEP_NS = 1_000_000_000 / PROMISED_ORDERS_PER_SECOND;

    static final Shape SMALL = new Shape("engine", 1, 1_000, 10_000, 1 << 16, 400);
    static final Shape PROMISE = new Shape("engine.promise", 1, 1_000, 0, 1 << 16, PROMISED_STEP_NS);
    static final Shape SUSTAINED = new Shape("engine.sustained", 1, 1_000, 100_000, 1 << 16, PROMISED_STEP_NS);
    static final Shape LARGE = new Shape("engine.large", 1_000, 1_000_000, 1_000_000, 1 << 12, 1_000);

    int priceInTheMiddle() {
        return ticks / 2;
    }
}
