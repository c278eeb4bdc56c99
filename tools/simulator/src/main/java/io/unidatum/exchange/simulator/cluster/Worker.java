package io.unidatum.exchange.simulator.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A child JVM that runs trials one after the other. A simulation uses one core, and a node that crashes the JVM or
 * spins for ever must not abort the whole drill. Trials and outcomes travel as lines of JSON.
 */
final class Worker implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OUTCOME = "OUTCOME ";
    private static final long TRIAL_MINUTES = 10;

    private Process process;

    private record Job(Trial trial, String logFile) {}

    /** Runs trials until the parent closes the pipe. */
    public static void main(final String[] arguments) throws IOException, ReflectiveOperationException {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            final Job job = JSON.readValue(line, Job.class);
            System.out.println(OUTCOME + JSON.writeValueAsString(job.trial().simulate(Path.of(job.logFile()))));
        }
    }

    /** Returns the trial's outcome, which is a violation if the JVM does not survive it. */
    Map<String, Object> run(final Trial trial, final Path logFile) throws IOException {
        if (process == null) {
            process = launch();
        }
        final Process child = process;
        child.outputWriter(StandardCharsets.UTF_8)
                .append(JSON.writeValueAsString(new Job(trial, logFile.toString())))
                .append('\n')
                .flush();
        final CompletableFuture<Process> watchdog = new CompletableFuture<>();
        watchdog.orTimeout(TRIAL_MINUTES, TimeUnit.MINUTES).exceptionally(timeout -> child.destroyForcibly());
        try {
            final BufferedReader output = child.inputReader();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(OUTCOME)) {
                    return JSON.readerFor(Map.class).readValue(line.substring(OUTCOME.length()));
                }
                System.out.println(line);
            }
        } finally {
            watchdog.complete(child);
        }
        close();
        return Map.of("violation", "the JVM crashed, or took more than " + TRIAL_MINUTES + " minutes");
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
            process = null;
        }
    }

    private static Process launch() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                        "-Xms512m",
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-Daeron.counters.buffer.length=1m",
                        "-classpath",
                        System.getProperty("java.class.path"),
                        Worker.class.getName())
                .redirectErrorStream(true)
                .start();
    }
}
