package io.unidatum.exchange.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A benchmark program in a process of its own. Its figures are collected, and its other output is passed on. */
public final class RunningProgram {
    private static final Pattern FIGURE = Pattern.compile("FIGURE (\\S+) (\\S+) (\\S+)");
    private static final long STOP_TIMEOUT_S = 45;

    private final Map<Figure, Double> figures = new LinkedHashMap<>();
    private final Process process;
    private final BufferedReader output;
    private final String failure;
    private final String indent;
    private boolean isWaiting;
    private boolean hasEnded;

    /**
     * Starts a program, which the cleanup stops if it has not ended by then.
     *
     * @param failure the message of the exception if the program fails.
     * @param indent precedes each line of its output.
     */
    RunningProgram(final ProcessBuilder builder, final String failure, final String indent, final Cleanup cleanup)
            throws IOException {
        this.failure = failure;
        this.indent = indent;
        builder.environment().put(Baton.SETTING, "1");
        process = builder.redirectErrorStream(true).start();
        output = process.inputReader(StandardCharsets.UTF_8);
        cleanup.add(this::stop);
    }

    /** Runs programs to their ends. Whenever one passes the {@link Baton}, the next one continues. */
    public static void takeTurns(final List<RunningProgram> programs) throws IOException, InterruptedException {
        while (programs.stream().anyMatch(program -> !program.hasEnded)) {
            for (final RunningProgram program : programs) {
                if (!program.hasEnded) {
                    program.runTurn();
                }
            }
        }
    }

    /** Runs the program to its end, and returns its figures. */
    public Map<Figure, Double> figures() throws IOException, InterruptedException {
        takeTurns(List.of(this));
        return figures;
    }

    private void runTurn() throws IOException, InterruptedException {
        if (isWaiting) {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        }
        String line = output.readLine();
        while (line != null && !line.equals(Baton.PASSED)) {
            read(line);
            line = output.readLine();
        }
        isWaiting = line != null;
        hasEnded = line == null;
        if (hasEnded && process.waitFor() != 0) {
            throw new IOException(failure);
        }
    }

    private void read(final String line) {
        final Matcher figure = FIGURE.matcher(line);
        if (figure.matches()) {
            figures.put(new Figure(figure.group(1), figure.group(3)), Double.valueOf(figure.group(2)));
        } else {
            System.out.println(indent + line);
        }
    }

    /** Sends SIGTERM first, so that the program can stop its nodes and delete their data. */
    private void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
