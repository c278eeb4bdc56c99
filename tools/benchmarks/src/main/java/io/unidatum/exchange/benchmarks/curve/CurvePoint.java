package io.unidatum.exchange.benchmarks.curve;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.path.Throughput;
import java.util.Locale;

/**
 * One point of a curve.
 *
 * @param percent the offered load relative to the sustainable load.
 * @param elections the sum of the nodes' elections during the step.
 */
record CurvePoint(int percent, ClosedLoopRates capacity, Throughput result, long elections) {
    static final String HEADING =
            "   load  offered/s accepted/s  refused   p50 ms   p99 ms p99.9 ms  catch-up ms  elections";

    /** Returns the offered orders per second. Under overload, they can exceed the percentage. */
    double offered() {
        return capacity.offered(percent);
    }

    double sustainable() {
        return capacity.sustainable();
    }

    Sample sample() {
        return result.sample();
    }

    double millis(final double percentile) {
        return sample().micros(percentile) / 1e3;
    }

    double refusedPercent() {
        return 100.0 * sample().refusals() / sample().requests();
    }

    String row() {
        return String.format(
                Locale.ROOT,
                "%5d %% %,10.0f %,10.0f %6.1f %% %8.1f %8.1f %8.1f %,12.0f %10d",
                percent,
                offered(),
                result.perSecond(),
                refusedPercent(),
                millis(50),
                millis(99),
                millis(99.9),
                result.catchUpMillis(),
                elections);
    }

    void printFigures(final String prefix) {
        final String name = prefix + percent;
        Figures.print(name + "_offered_per_second", offered(), "orders/s");
        Figures.print(name + "_accepted_per_second", result.perSecond(), "orders/s");
        Figures.print(name + "_refused_percent", refusedPercent(), "%");
        Figures.print(name + "_catch_up_ms", result.catchUpMillis(), "ms");
        Figures.print(name + "_p50_us", sample().micros(50), "us");
        Figures.print(name + "_p99_us", sample().micros(99), "us");
        Figures.print(name + "_p99_from_sending_us", sample().microsFromSending(99), "us");
        Figures.print(name + "_p999_us", sample().micros(99.9), "us");
    }
}
