package io.unidatum.exchange.cli.operator.backup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of PostgreSQL. A beta has the minor version 0. */
record PostgresVersion(int major, int minor) {
    private static final String NUMBER = "(\\d{1,3})(?:\\.(\\d{1,3}))?";
    private static final Pattern BARE = Pattern.compile("^" + NUMBER);
    private static final Pattern OF_PROGRAM = Pattern.compile("\\(PostgreSQL\\) " + NUMBER);

    /** Reads a text that begins with the version. */
    static Optional<PostgresVersion> of(final String text) {
        return find(BARE.matcher(text));
    }

    /** Reads the output of {@code --version}, to which a wrapper may have added its own lines. */
    static Optional<PostgresVersion> ofProgram(final String output) {
        return find(OF_PROGRAM.matcher(output));
    }

    private static Optional<PostgresVersion> find(final Matcher number) {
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
