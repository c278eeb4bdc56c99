package io.unidatum.exchange.benchmarks.curve;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws one panel per protocol, side by side, on a common logarithmic scale of latency. */
final class Chart {
    private static final int PANEL_WIDTH = 390;
    private static final int HEIGHT = 330;
    private static final int LEFT = 70;
    private static final int PLOT_WIDTH = 296;
    private static final int TOP = 52;
    private static final int BOTTOM = 256;
    private static final int MAX_LOAD_TICKS = 5;
    private static final double MIN_MILLIS = 0.01;
    private static final String GRID = "#d8d8d8";
    private static final String OVERLOAD = "#f3ece4";
    private static final List<Series> SERIES = List.of(
            new Series("p50", 50, "#0072b2"), new Series("p99", 99, "#e69f00"), new Series("p99.9", 99.9, "#a0304f"));

    private final Svg svg;
    private final int lowestDecade;
    private final int highestDecade;

    private Chart(final Collection<List<CurvePoint>> curves) {
        svg = new Svg(PANEL_WIDTH * curves.size(), HEIGHT, "Latency of accepted orders against offered load");
        double lowest = 0;
        double highest = 1;
        for (final List<CurvePoint> steps : curves) {
            for (final CurvePoint step : steps) {
                lowest = Math.min(lowest, decade(step, 50));
                highest = Math.max(highest, decade(step, 99.9));
            }
        }
        lowestDecade = (int) Math.floor(lowest);
        highestDecade = (int) Math.ceil(highest);
    }

    /** Returns an SVG document. Each curve must have at least one step, in ascending order of load. */
    static String draw(final Map<Protocol, List<CurvePoint>> curves) {
        final Chart chart = new Chart(curves.values());
        int left = LEFT;
        for (final Map.Entry<Protocol, List<CurvePoint>> curve : curves.entrySet()) {
            chart.panel(left, curve.getKey(), curve.getValue());
            left += PANEL_WIDTH;
        }
        chart.legend();
        return chart.svg.document();
    }

    /** Returns the distance between the labels of a linear axis: 1, 2 or 5 times a power of ten. */
    private static long tick(final double range) {
        for (long power = 1; ; power *= 10) {
            for (final int factor : List.of(1, 2, 5)) {
                if (factor * power * MAX_LOAD_TICKS >= range) {
                    return factor * power;
                }
            }
        }
    }

    private void panel(final int left, final Protocol protocol, final List<CurvePoint> steps) {
        final CurvePoint last = steps.get(steps.size() - 1);
        final double range = Math.max(last.offered(), last.sustainable());
        final double scale = PLOT_WIDTH / range;
        final double sustained = last.sustainable() * scale;
        svg.heading(left, TOP - 30, protocol.title());
        svg.text(left, TOP - 13, "start", summary(last));
        svg.area(left + sustained, TOP, PLOT_WIDTH - sustained, BOTTOM - TOP, OVERLOAD);
        axes(left, range);
        final double[] xs = steps.stream()
                .mapToDouble(step -> left + step.offered() * scale)
                .toArray();
        for (final Series series : SERIES) {
            final double[] ys = steps.stream()
                    .mapToDouble(step -> y(decade(step, series.percentile())))
                    .toArray();
            svg.series(xs, ys, series.colour());
        }
    }

    private static String summary(final CurvePoint last) {
        return String.format(
                Locale.ROOT,
                "sustains %,.0f; refuses %.0f %% of %,.0f",
                last.sustainable(),
                last.refusedPercent(),
                last.offered());
    }

    private void axes(final int left, final double range) {
        for (int decade = lowestDecade; decade <= highestDecade; decade++) {
            svg.area(left, y(decade), PLOT_WIDTH, 1, GRID);
            svg.text(left - 8, y(decade) + 4, "end", latencyLabel(decade));
        }
        for (long load = 0; load <= range; load += tick(range)) {
            final double x = left + load * PLOT_WIDTH / range;
            svg.area(x, TOP, 1, BOTTOM - TOP, GRID);
            svg.text(x, BOTTOM + 17, "middle", String.format(Locale.ROOT, "%,d", load));
        }
        svg.text(left + PLOT_WIDTH / 2.0, BOTTOM + 35, "middle", "offered orders a second");
    }

    private void legend() {
        final int baseline = HEIGHT - 14;
        int x = LEFT;
        for (final Series series : SERIES) {
            svg.area(x, baseline - 6, 16, 3, series.colour());
            svg.text(x + 21, baseline, "start", series.name());
            x += 70;
        }
        svg.area(x, baseline - 11, 16, 13, OVERLOAD);
        svg.text(x + 21, baseline, "start", "overload");
    }

    private static String latencyLabel(final int decade) {
        final String unit = List.of(" µs", " ms", " s").get(Math.floorDiv(decade, 3) + 1);
        return Math.round(Math.pow(10, Math.floorMod(decade, 3))) + unit;
    }

    private static double decade(final CurvePoint step, final double percentile) {
        return Math.log10(Math.max(MIN_MILLIS, step.millis(percentile)));
    }

    private double y(final double decade) {
        return BOTTOM - (decade - lowestDecade) * (BOTTOM - TOP) / (highestDecade - lowestDecade);
    }

    private record Series(String name, double percentile, String colour) {}
}
