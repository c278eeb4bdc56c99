package io.unidatum.exchange.drills;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A shortened drill that is part of the release drill. It runs in its own process, so that a hang or a crash does not
 * affect the next part.
 *
 * @param settings the settings that shorten the drill; they override the environment.
 */
record ReleasePart(String name, Duration limit, Map<String, String> settings) {
    private static final long CLEAN_UP_S = 90;

    /** Runs the drill, which leaves its log, its report and its exchange's data in the folder. */
    PartResult run(final Path launcher, final Path folder) throws InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "drill", name)
                .redirectErrorStream(true)
                .redirectOutput(log(folder).toFile());
        builder.environment().putAll(settings);
        builder.environment().put("FOLDER", data(folder).toString());
        builder.environment().put("REPORT", folder.toString());
        final long startNs = System.nanoTime();
        PartResult.Status status;
        String output;
        try {
            status = await(builder.start());
            output = new String(Files.readAllBytes(log(folder)), StandardCharsets.UTF_8);
        } catch (final IOException ex) {
            status = PartResult.Status.NOT_RUN;
            output = ex.toString();
        }
        return new PartResult(name, status, Duration.ofNanos(System.nanoTime() - startNs), output);
    }

    Path log(final Path folder) {
        return folder.resolve(name + ".log");
    }

    Path data(final Path folder) {
        return folder.resolve(name);
    }

    private PartResult.Status await(final Process process) throws InterruptedException {
        final SignalCleanup cleanup = new SignalCleanup(() -> stop(process));
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)
                    ? PartResult.Status.ofExitCode(process.exitValue())
                    : PartResult.Status.TIMED_OUT;
        } finally {
            stop(process);
            cleanup.cancel();
        }
    }

    /**
     * Stops the drill's process. SIGTERM is sent first, so that the drill can stop its exchange and unmount its disks.
     */
    private static void stop(final Process process) throws InterruptedException {
        if (!process.isAlive()) {
            return;
        }
        final List<ProcessHandle> started =
                new ArrayList<>(process.descendants().toList());
        process.destroy();
        if (!process.waitFor(CLEAN_UP_S, TimeUnit.SECONDS)) {
            process.descendants().forEach(started::add);
            process.destroyForcibly();
        }
        started.forEach(ProcessHandle::destroyForcibly);
    }
}
