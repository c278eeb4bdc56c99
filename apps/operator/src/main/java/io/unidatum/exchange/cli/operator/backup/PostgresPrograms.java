package io.unidatum.exchange.cli.operator.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds PostgreSQL's programs by their major version.
 *
 * @param homes the folders of the installations, with {@code %d} for the version.
 * @param path the folders to search otherwise, in the syntax of the variable {@code PATH}.
 */
record PostgresPrograms(List<String> homes, String path) {
    /** The programs where Debian and Red Hat install them, and on the {@code PATH}. */
    static final PostgresPrograms INSTALLED = new PostgresPrograms(
            List.of("/usr/lib/postgresql/%d/bin", "/usr/pgsql-%d/bin"),
            System.getenv().getOrDefault("PATH", ""));

    private static final int MIN_MAJOR = 13;
    private static final int MAX_MAJOR = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d{1,3})");

    /**
     * Returns the installed versions of a program. The homes take precedence, because Debian's wrapper on the
     * {@code PATH} chooses the version by the program's arguments.
     */
    NavigableMap<Integer, Path> versions(final String name) throws InterruptedException {
        final NavigableMap<Integer, Path> versions = new TreeMap<>();
        for (int major = MIN_MAJOR; major <= MAX_MAJOR; major++) {
            for (final String home : homes) {
                final Path program = Path.of(home.formatted(major), name);
                if (Files.isExecutable(program)) {
                    versions.putIfAbsent(major, program);
                }
            }
        }
        for (final String folder : path.split(File.pathSeparator)) {
            final Path program = Path.of(folder, name).toAbsolutePath();
            if (!folder.isEmpty() && Files.isExecutable(program)) {
                majorOf(program).ifPresent(major -> versions.putIfAbsent(major, program));
            }
        }
        return versions;
    }

    /** Returns a program in exactly this version, or fails with the advice to install it. */
    String require(final String name, final int major) throws IOException, InterruptedException {
        final NavigableMap<Integer, Path> versions = versions(name);
        if (!versions.containsKey(major)) {
            throw new IOException(name + " must have PostgreSQL's major version " + major + ", but "
                    + (versions.isEmpty() ? "it is not installed" : "the installed versions are " + versions.keySet())
                    + ": install " + name + " " + major);
        }
        return versions.get(major).toString();
    }

    /** Returns empty for a program that does not run, which must not hide another installation. */
    private static OptionalInt majorOf(final Path program) throws InterruptedException {
        try {
            final Matcher version =
                    VERSION.matcher(Program.output(List.of(program.toString(), "--version"), Map.of(), TIMEOUT));
            return version.find() ? OptionalInt.of(Integer.parseInt(version.group(1))) : OptionalInt.empty();
        } catch (final IOException ex) {
            return OptionalInt.empty();
        }
    }
}
