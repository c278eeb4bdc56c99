package io.unidatum.exchange.benchmarks.page;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.InstalledPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A distribution of the exchange, whose commands run on this process's JDK. */
record Build(Path home) {
    /** Any other variable could be a setting, which would change a figure without appearing on the page. */
    private static final Set<String> INHERITED =
            Set.of("PATH", "HOME", "USER", "LANG", "LC_ALL", "TMPDIR", "FOLDER", InstalledPostgres.SETTING);

    private static final long TIMEOUT_MINUTES = 90;
    private static final long STOP_TIMEOUT_S = 45;

    /** Returns the commit that was built, or the version number if the build came from a source archive. */
    String commit() throws IOException, InterruptedException {
        return name().replaceFirst(".*\\+", "");
    }

    /** Returns the version number, by which the manual names a build. */
    String version() throws IOException, InterruptedException {
        return name().replaceFirst("\\+.*", "");
    }

    private String name() throws IOException, InterruptedException {
        final Path output = Files.createTempFile("bench-version", ".log");
        try {
            if (!run(List.of("--version"), Map.of(), output)) {
                throw new IOException(home + " does not start: " + Files.readString(output));
            }
            return Files.readString(output).strip().replaceFirst("(?s).* ", "");
        } finally {
            Files.delete(output);
        }
    }

    /** Runs the launcher, appends its output to a file, and returns whether it succeeded in time. */
    boolean run(final List<String> arguments, final Map<String, String> settings, final Path output)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(arguments);
        command.add(0, home.resolve("bin/exchange").toString());
        final ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(settings);

        try (Cleanup cleanup = new Cleanup()) {
            final Process process = builder.start();
            cleanup.add(() -> stop(process));
            return process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
        }
    }

    /** Sends SIGTERM first, so that the benchmark can stop its servers and delete their data. */
    private static void stop(final Process process) throws InterruptedException {
        if (process.isAlive()) {
            final List<ProcessHandle> descendants = process.descendants().toList();
            process.destroy();
            process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS);
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
