package io.unidatum.exchange.cli.operator.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds PostgreSQL's programs by their major version.
 *
 * @param homes the folders of the installations, with {@code %d} for the version.
 * @param path the folders to search otherwise, in the syntax of the variable {@code PATH}.
 */
record PostgresPrograms(List<String> homes, String path) {
    /** The programs where Debian and Red Hat install them, on the {@code PATH}, and in the server of {@code run}. */
    static final PostgresPrograms INSTALLED = new PostgresPrograms(
            List.of("/usr/lib/postgresql/%d/bin", "/usr/pgsql-%d/bin"),
            System.getenv().getOrDefault("PATH", "") + File.pathSeparator + embedded());

    private static final int MIN_MAJOR = 13;
    private static final int MAX_MAJOR = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** An installed program. */
    record Found(Path file, PostgresVersion version) {}

    /**
     * Returns the newest release of a program in each major version, because an older minor release may be unable to
     * load a dump. The homes take precedence among equal releases, because Debian's wrapper on the {@code PATH} chooses
     * the version by the program's arguments.
     */
    NavigableMap<Integer, Found> versions(final String name) throws InterruptedException {
        final NavigableMap<Integer, Found> versions = new TreeMap<>();
        for (final String folder : folders()) {
            final Path program = Path.of(folder, name).toAbsolutePath();
            if (!folder.isEmpty() && Files.isExecutable(program)) {
                versionOf(program)
                        .ifPresent(version ->
                                versions.merge(version.major(), new Found(program, version), PostgresPrograms::newer));
            }
        }
        return versions;
    }

    /** Returns a program in exactly this version, or fails with the advice to install it. */
    String require(final String name, final int major) throws IOException, InterruptedException {
        return find(name, major).file().toString();
    }

    /** Works like {@link #require}, and also returns the minor version. */
    Found find(final String name, final int major) throws IOException, InterruptedException {
        final NavigableMap<Integer, Found> versions = versions(name);
        if (!versions.containsKey(major)) {
            throw new IOException(name + " must have PostgreSQL's major version " + major + ", but "
                    + (versions.isEmpty() ? "it is not installed" : "the installed versions are " + versions.keySet())
                    + ": install " + name + " " + major);
        }
        return versions.get(major);
    }

    private List<String> folders() {
        final List<String> folders = new ArrayList<>();
        for (int major = MIN_MAJOR; major <= MAX_MAJOR; major++) {
            for (final String home : homes) {
                folders.add(home.formatted(major));
            }
        }
        folders.addAll(List.of(path.split(File.pathSeparator)));
        return folders;
    }

    private static String embedded() {
        final String distribution = System.getenv("EXCHANGE_HOME");
        return distribution == null ? "" : distribution + "/embedded/postgres-18/bin";
    }

    private static Found newer(final Found first, final Found second) {
        return first.version().isOlderThan(second.version()) ? second : first;
    }

    /** Returns empty for a program that does not run, which must not hide another installation. */
    private static Optional<PostgresVersion> versionOf(final Path program) throws InterruptedException {
        try {
            return PostgresVersion.find(Program.output(List.of(program.toString(), "--version"), Map.of(), TIMEOUT));
        } catch (final IOException ex) {
            return Optional.empty();
        }
    }
}
