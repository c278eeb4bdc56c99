package io.unidatum.exchange.cli.operator.backup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of PostgreSQL. A beta has the minor version 0. */
record PostgresVersion(int major, int minor) {
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,3})(?:\\.(\\d{1,3}))?");

    /** Reads the first version in a text, such as the output of {@code --version}. */
    static Optional<PostgresVersion> find(final String text) {
        final Matcher number = NUMBER.matcher(text);
        if (!number.find()) {
            return Optional.empty();
        }
        final int minor = number.group(2) == null ? 0 : Integer.parseInt(number.group(2));
        return Optional.of(new PostgresVersion(Integer.parseInt(number.group(1)), minor));
    }

    boolean isOlderThan(final PostgresVersion other) {
        return major == other.major ? minor < other.minor : major < other.major;
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
