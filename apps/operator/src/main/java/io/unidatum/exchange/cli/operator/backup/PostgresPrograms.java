package io.unidatum.exchange.cli.operator.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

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
                versionOf(program).ifPresent(version -> versions.putIfAbsent(version.major(), program));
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

    /**
     * Returns the {@code initdb} for a dump of the given server. A minor release may be unable to load the dump of a
     * later one, so the server of {@code run} replaces an installation that is too old. That server is not preferred in
     * general, because its build lacks features such as LZ4.
     *
     * @param major the lowest major version that can load the dump.
     * @param embedded the folder of the servers of {@code run}, which need not exist.
     */
    Path initdbFor(final PostgresVersion dumped, final int major, final Path embedded)
            throws IOException, InterruptedException {
        final int available = Objects.requireNonNullElse(versions("initdb").ceilingKey(major), major);
        final Path installed = Path.of(require("initdb", available));
        final Path own = embedded.resolve("postgres-" + available).resolve("bin/initdb");
        return isOlder(installed, dumped) && Files.isExecutable(own) && !isOlder(own, dumped) ? own : installed;
    }

    /** Returns empty for a program that does not run, which must not hide another installation. */
    static Optional<PostgresVersion> versionOf(final Path program) throws InterruptedException {
        try {
            return PostgresVersion.ofProgram(
                    Program.output(List.of(program.toString(), "--version"), Map.of(), TIMEOUT));
        } catch (final IOException ex) {
            return Optional.empty();
        }
    }

    private static boolean isOlder(final Path program, final PostgresVersion other) throws InterruptedException {
        return versionOf(program).map(version -> version.isOlderThan(other)).orElse(true);
    }
}
