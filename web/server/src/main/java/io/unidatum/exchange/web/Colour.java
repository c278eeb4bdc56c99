package io.unidatum.exchange.web;

import java.util.Locale;

/**
 * A brand colour that can be lightened or darkened to give text enough contrast.
 *
 * @param rgb eight bits each of red, green and blue.
 */
public record Colour(int rgb) {
    static final String ALLOWED = "six hex digits, such as 9099ff";

    /** The backgrounds in theme.css with the lowest text contrast. */
    static final Colour DARK_BACKGROUND = new Colour(0x222835);

    static final Colour LIGHT_BACKGROUND = new Colour(0xe1e5ec);

    /** The minimum contrast ratio that WCAG requires for text. */
    private static final double CONTRAST = 4.5;

    private static final int STEPS = 50;

    /** Parses six hex digits. The leading # is optional, because it starts a comment in settings files. */
    public static Colour of(final String text) {
        if (!text.matches("#?\\p{XDigit}{6}")) {
            throw new IllegalArgumentException(text + " is not " + ALLOWED);
        }
        return new Colour(Integer.parseInt(text.replace("#", ""), 16));
    }

    Colour readableOn(final Colour ground) {
        final int towards = ground.luminance() < 0.5 ? 0xff : 0;
        Colour mixed = this;
        for (int step = 1; step <= STEPS && mixed.contrast(ground) < CONTRAST; step++) {
            int channels = 0;
            for (int shift = 0; shift <= 16; shift += 8) {
                final int channel = rgb >> shift & 0xff;
                channels |= (channel + (towards - channel) * step / STEPS) << shift;
            }
            mixed = new Colour(channels);
        }
        return mixed;
    }

    double contrast(final Colour other) {
        final double ratio = (luminance() + 0.05) / (other.luminance() + 0.05);
        return Math.max(ratio, 1 / ratio);
    }

    private double luminance() {
        return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
    }

    private static double linear(final int channel) {
        final double value = (channel & 0xff) / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "#%06x", rgb);
    }
}
