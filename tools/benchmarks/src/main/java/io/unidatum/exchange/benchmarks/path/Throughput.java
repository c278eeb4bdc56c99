package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;

/**
 * The result of a load.
 *
 * @param catchUpNs how long after the last response the ledger and market data had processed every order.
 */
public record Throughput(Sample sample, long catchUpNs) {
    /** Returns accepted orders per second. Work that was left for later counts towards the time. */
    public double perSecond() {
        return sample.accepted() * 1e9 / (sample.durationNs() + catchUpNs);
    }

    /** Returns accepted orders per second as the clients saw it. */
    public double acknowledgedPerSecond() {
        return sample.accepted() * 1e9 / sample.durationNs();
    }

    public double catchUpMillis() {
        return catchUpNs / 1e6;
    }
}
