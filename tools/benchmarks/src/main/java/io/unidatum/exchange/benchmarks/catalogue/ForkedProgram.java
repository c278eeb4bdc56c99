package io.unidatum.exchange.benchmarks.catalogue;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.InstalledPostgres;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs a program in a JVM of its own, with the options it needs and no others, so that figures do not depend on how the
 * launcher was started. The class path and the environment are the launcher's; the options are printed.
 */
final class ForkedProgram {
    private static final long STOP_TIMEOUT_S = 60;

    private ForkedProgram() {}

    /** Returns the program's exit code. */
    static int run(final Class<?> program, final List<String> jvmOptions, final List<String> arguments)
            throws IOException, InterruptedException {
        final Optional<InstalledPostgres> installed;
        try {
            installed = InstalledPostgres.of(Settings.ofEnvironment());
        } catch (final IllegalArgumentException ex) {
            System.out.println("FAILED: " + ex.getMessage());
            return 1;
        }
        try (Cleanup cleanup = new Cleanup()) {
            final List<String> options = new ArrayList<>(jvmOptions);
            options.addAll(Machine.accessOptions());
            if (installed.isPresent()) {
                options.add(installed.get().javaOption(System.getProperty("java.class.path"), cleanup.programFolder()));
            }
            final Process process = start(program, options, arguments);
            cleanup.add(() -> stop(process));
            return process.waitFor();
        }
    }

    private static Process start(final Class<?> program, final List<String> options, final List<String> arguments)
            throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.add("-classpath");
        command.add(absolute(System.getProperty("java.class.path")));
        command.add(program.getName());
        command.addAll(arguments);
        System.out.println("JVM options: " + String.join(" ", options));
        System.out.flush();
        return new ProcessBuilder(command).inheritIO().start();
    }

    /** Terminates the benchmark, giving it time to stop its own child processes. */
    private static void stop(final Process process) {
        process.destroy();
        try {
            if (!process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private static String absolute(final String classPath) {
        final List<String> paths = new ArrayList<>();
        for (final String path : classPath.split(File.pathSeparator)) {
            paths.add(new File(path).getAbsolutePath());
        }
        return String.join(File.pathSeparator, paths);
    }
}
