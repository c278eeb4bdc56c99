package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.benchmarks.Figures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The measurements for one ledger size, with limits on how much each may grow when the ledger is ten times as large.
 */
final class Measurements {
    private final String size;
    private final Map<String, Figure> figures = new LinkedHashMap<>();

    /**
     * A kind of measurement, with its unit, its allowed growth factor and an absolute allowance for noise. The factor
     * for a duration is three times the growth of the work, because the larger ledger may not fit in memory.
     */
    enum Kind {
        SPACE("GB", 12, 0.01),
        /** The duration of a job whose work is proportional to the size of the ledger. */
        PROPORTIONAL_TIME("s", 30, 1),
        /** The duration of a job whose work does not depend on the size of the ledger. */
        CONSTANT_TIME("s", 3, 1),
        REQUEST_TIME("ms", 3, 20),
        REQUEST_ROWS("rows", 2, 500);

        private final String unit;
        private final double factor;
        private final double floor;

        Kind(final String unit, final double factor, final double floor) {
            this.unit = unit;
            this.factor = factor;
            this.floor = floor;
        }
    }

    private record Figure(Kind kind, double value) {}

    Measurements(final String size) {
        this.size = size;
    }

    /** Prints a figure for information only; it cannot fail the benchmark. */
    void print(final String name, final double value, final String unit) {
        Figures.print("retention." + size + "." + name, value, unit);
    }

    void add(final String name, final Kind kind, final double value) {
        figures.put(name, new Figure(kind, value));
        print(name, value, kind.unit);
    }

    <T> T time(final String name, final Kind kind, final Callable<T> job) throws Exception {
        final long startNs = System.nanoTime();
        final T result = job.call();
        add(name, kind, (System.nanoTime() - startNs) / 1e9);
        return result;
    }

    /** Describes each measurement that has grown more than allowed, compared with a ledger of a tenth of the size. */
    List<String> excessOver(final Measurements tenth) {
        final List<String> excess = new ArrayList<>();
        figures.forEach((name, figure) -> {
            final double before = tenth.figures.get(name).value;
            if (figure.value > before * figure.kind.factor + figure.kind.floor) {
                excess.add(String.format(
                        Locale.ROOT, "%s grew from %.3f to %.3f %s", name, before, figure.value, figure.kind.unit));
            }
        });
        return excess;
    }
}
