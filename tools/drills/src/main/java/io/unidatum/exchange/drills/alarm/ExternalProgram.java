package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/** Runs, for one case, a program that is not part of the exchange but provides the metrics of a Prometheus job. */
final class ExternalProgram implements Fault {
    private final PrometheusServer prometheus;
    private final String job;
    private final ProcessBuilder builder;
    private Process process;
    private Thread shutdownHook;

    ExternalProgram(final AlarmTestExchange target, final String job, final String... command) {
        this.job = job;
        prometheus = target.prometheus();
        final Path log = target.exchange().dataFolder().resolve("logs/" + job + ".txt");
        builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    static String freeAddress() {
        return "127.0.0.1:" + FreePorts.contiguous(1);
    }

    /** Returns the modifiable environment of the next start. */
    Map<String, String> environment() {
        return builder.environment();
    }

    @Override
    public String description() {
        return builder.command().get(0) + " runs";
    }

    @Override
    public void begin() {
        try {
            process = builder.start();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        shutdownHook = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /** Kills the program, and leaves it among the scrape targets. */
    void kill() {
        process.destroyForcibly().onExit().join();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }

    @Override
    public void heal() {
        prometheus.forget(job);
        kill();
    }
}
