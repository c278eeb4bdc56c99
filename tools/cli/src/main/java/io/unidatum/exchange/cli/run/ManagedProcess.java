package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A supervised process and its count of consecutive exits. Guarded by the supervisor's lock. */
final class ManagedProcess {
    /** Starts a process outside the terminal's process group, so that Ctrl-C reaches only the launcher. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private final ProcessSpec spec;
    private Process process;
    private long startedNs;
    private int deaths;
    private boolean isReady;

    ManagedProcess(final ProcessSpec spec) {
        this.spec = spec;
    }

    ProcessSpec spec() {
        return spec;
    }

    Process process() {
        return process;
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /**
     * Records an exit and returns the number of consecutive exits. An uptime above {@code steadyNs} resets the count.
     */
    int died(final long steadyNs) {
        if (System.nanoTime() - startedNs > steadyNs) {
            deaths = 0;
        }
        return ++deaths;
    }

    int deaths() {
        return deaths;
    }

    void start() {
        final List<String> command = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            command.add(SETSID.toString());
        }
        command.addAll(spec.command());
        final ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(spec.log().toFile()));
        builder.environment().putAll(spec.environment());
        try {
            process = builder.start();
        } catch (final IOException ex) {
            throw new UserError(spec.name() + " cannot be started: " + ex.getMessage());
        }
        startedNs = System.nanoTime();
        isReady = false;
    }

    void onReady() {
        isReady = true;
    }

    /** Whether the process runs and has finished starting. A restart is not probed, so its uptime decides. */
    boolean hasStarted(final long steadyNs) {
        return isAlive() && (isReady || System.nanoTime() - startedNs > steadyNs);
    }

    void signal() {
        if (isAlive()) {
            Signals.send(process.toHandle(), spec.stopSignal());
        }
    }

    boolean awaitEnd(final long deadlineNs) throws InterruptedException {
        return process == null || process.waitFor(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
    }
}
