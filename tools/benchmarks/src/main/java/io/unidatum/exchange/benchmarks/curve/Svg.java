package io.unidatum.exchange.benchmarks.curve;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Builds an SVG image. It uses no style sheet, which the manual's Content-Security-Policy would block, and has its own
 * background, to be legible on light and dark pages.
 */
final class Svg {
    private final StringBuilder elements = new StringBuilder();

    Svg(final int width, final int height, final String title) {
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d'"
                        + " font-family='sans-serif' font-size='12' fill='#222' role='img'>",
                width, height);
        add("<title>%s</title>", title);
        add("<rect width='%d' height='%d' rx='6' fill='#fff'/>", width, height);
    }

    /** {@code anchor} is start, middle or end. The text must not contain markup. */
    void text(final double x, final double y, final String anchor, final String text) {
        add("<text x='%.0f' y='%.0f' text-anchor='%s'>%s</text>", x, y, anchor, text);
    }

    void heading(final double x, final double y, final String text) {
        add("<text x='%.0f' y='%.0f' font-weight='bold'>%s</text>", x, y, text);
    }

    void area(final double x, final double y, final double width, final double height, final String colour) {
        add("<rect x='%.0f' y='%.0f' width='%.0f' height='%.0f' fill='%s'/>", x, y, width, height, colour);
    }

    /** Draws points and joins them with a line. */
    void series(final double[] xs, final double[] ys, final String colour) {
        final List<String> points = new ArrayList<>();
        for (int i = 0; i < xs.length; i++) {
            points.add(String.format(Locale.ROOT, "%.0f,%.0f", xs[i], ys[i]));
            add("<circle cx='%.0f' cy='%.0f' r='3' fill='%s'/>", xs[i], ys[i], colour);
        }
        add("<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>", String.join(" ", points), colour);
    }

    String document() {
        return elements + "</svg>\n";
    }

    private void add(final String format, final Object... values) {
        elements.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
