package io.unidatum.exchange.benchmarks;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Compares one measurement, accumulated over all turns, between the exchange, a baseline (the peer) and the exchange at
 * {@code FILE_SYNC_LEVEL=1}.
 */
public final class Comparison {
    private static final double[] PERCENTILES = {50, 90, 99, 99.9, 100};
    private static final String[] NAMES = {"p50", "p90", "p99", "p99.9", "most"};
    private static final double MAX_REJECT_RATIO = 0.02;

    private final String name;
    private final String title;
    private final String peerName;
    private final boolean isThroughput;
    private final Sample exchange = new Sample();
    private final Sample peer = new Sample();
    private final Sample durable = new Sample();
    private double flushMicros;

    /**
     * Creates an empty comparison.
     *
     * @param isThroughput true to compare accepted commands per second, false to compare median latencies.
     */
    public Comparison(final String name, final String title, final String peerName, final boolean isThroughput) {
        this.name = name;
        this.title = title;
        this.peerName = peerName;
        this.isThroughput = isThroughput;
    }

    /** Adds the sample of one turn and prints a one-line summary. */
    public void add(final boolean isExchange, final Sample sample) {
        (isExchange ? exchange : peer).add(sample);
        printTurn(isExchange ? "exchange" : peerName, sample);
    }

    /** Adds the sample of a turn at {@code FILE_SYNC_LEVEL=1}; {@code flush} is the disk's flush time in µs. */
    public void addDurable(final Sample sample, final double flush) {
        durable.add(sample);
        flushMicros = flush;
        printTurn("level 1", sample);
    }

    private void printTurn(final String who, final Sample sample) {
        System.out.printf(
                Locale.ROOT,
                "  %-8s %-20s %20s   p50 %,9.0f µs   p99 %,9.0f µs%n",
                who,
                name,
                sample.acceptedPerSecond() > 0
                        ? String.format(Locale.ROOT, "%,.0f a second", sample.acceptedPerSecond())
                        : "",
                sample.micros(50),
                sample.micros(99));
    }

    /** Prints the table of all turns. */
    public void print() {
        System.out.printf(Locale.ROOT, "%n%s%n  %-12s %12s", title, "", "exchange");
        System.out.print(hasPeer() ? String.format(Locale.ROOT, " %12s %8s", peerName, "ratio") : "");
        System.out.println(hasDurable() ? String.format(Locale.ROOT, " %12s %8s", "level 1", "ratio") : "");
        if (exchange.acceptedPerSecond() > 0) {
            row("a second", Sample::acceptedPerSecond);
        }
        for (int i = 0; i < PERCENTILES.length; i++) {
            final double percentile = PERCENTILES[i];
            row(NAMES[i] + ", µs", sample -> sample.micros(percentile));
        }
        System.out.printf(
                Locale.ROOT,
                "  %,d responses from the exchange, %,d of them rejects; %,d requests without a response%n",
                exchange.responses(),
                exchange.rejects(),
                exchange.failures());
    }

    /** Prints the machine-readable {@code FIGURE} lines. */
    public void printFigures() {
        if (exchange.acceptedPerSecond() > 0) {
            Figures.print(name + "_per_second", exchange.acceptedPerSecond(), "1/s");
        }
        Figures.print(name + "_p50_us", exchange.micros(50), "us");
        Figures.print(name + "_p99_us", exchange.micros(99), "us");
        if (hasPeer()) {
            final double ratio = isThroughput
                    ? exchange.acceptedPerSecond() / peer.acceptedPerSecond()
                    : exchange.micros(50) / peer.micros(50);
            Figures.print(name + "_to_" + peerName, ratio, "x");
        }
        if (hasDurable() && isThroughput) {
            Figures.print(name + "_level1_per_second", durable.acceptedPerSecond(), "1/s");
            Figures.print(name + "_level1_to_level0", durable.acceptedPerSecond() / exchange.acceptedPerSecond(), "x");
        } else if (hasDurable()) {
            Figures.print(name + "_level1_p50_us", durable.micros(50), "us");
            Figures.print(name + "_flush_us", flushMicros, "us");
            Figures.print(name + "_level1_more", (durable.micros(50) - exchange.micros(50)) / flushMicros, "flushes");
        }
    }

    /** Returns true if every request got a response and the exchange rejected at most 2 % of them. */
    public boolean isValid() {
        return exchange.failures() + peer.failures() + durable.failures() == 0
                && exchange.rejects() <= MAX_REJECT_RATIO * exchange.responses();
    }

    private boolean hasPeer() {
        return peer.responses() > 0;
    }

    private boolean hasDurable() {
        return durable.responses() > 0;
    }

    private void row(final String row, final ToDoubleFunction<Sample> figure) {
        final double ours = figure.applyAsDouble(exchange);
        final double theirs = figure.applyAsDouble(peer);
        final double flushed = figure.applyAsDouble(durable);
        System.out.printf(Locale.ROOT, "  %-12s %,12.0f", row, ours);
        System.out.print(hasPeer() ? String.format(Locale.ROOT, " %,12.0f %8.2f", theirs, ours / theirs) : "");
        System.out.println(hasDurable() ? String.format(Locale.ROOT, " %,12.0f %8.2f", flushed, flushed / ours) : "");
    }
}
