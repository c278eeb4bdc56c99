package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.runtime.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A build's program in a process of its own, whose turns end when it passes the {@link Baton}. Its figures are
 * collected, and its other output is passed on.
 */
public final class RunningProgram implements Turns {
    private static final Pattern FIGURE = Pattern.compile("FIGURE (\\S+) (\\S+) (\\S+)");
    private static final long STOP_TIMEOUT_S = 45;
    private static final int MAX_UNREAD_LINES = 1_024;

    /** The program's output. An empty element marks its end. */
    private final BlockingQueue<Optional<String>> lines = new ArrayBlockingQueue<>(MAX_UNREAD_LINES);

    private final String name;
    private final Contender contender;
    private final Duration turnLimit;
    private final Process process;
    private final Thread reader;
    private boolean isStarting;
    private boolean isWaiting;

    /** Starts a program, which the contender's cleanup stops if it has not ended by then. */
    RunningProgram(final ProcessBuilder builder, final String name, final Contender contender, final Duration turnLimit)
            throws IOException {
        this.name = name;
        this.contender = contender;
        this.turnLimit = turnLimit;
        builder.environment().put(Baton.SETTING, "1");
        process = builder.redirectErrorStream(true).start();
        // A read from a pipe cannot time out, so another thread does it.
        reader = Daemons.named("program-output").newThread(this::readOutput);
        reader.start();
        contender.cleanup().add(this::stop);
    }

    @Override
    public boolean takeNext() throws InterruptedException {
        if (isStarting) {
            isStarting = false;
            return true;
        }
        final long deadlineNs = System.nanoTime() + turnLimit.toNanos();
        if (isWaiting) {
            resume();
        }
        for (Optional<String> line = nextLine(deadlineNs); line.isPresent(); line = nextLine(deadlineNs)) {
            if (line.get().equals(Baton.PASSED)) {
                isWaiting = true;
                return true;
            }
            onLine(line.get());
        }
        if (!process.waitFor(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw hung();
        }
        if (process.exitValue() != 0) {
            throw failure("failed with exit code " + process.exitValue() + ": see above");
        }
        return false;
    }

    /**
     * Lets the other build start while this program sets itself up, by adding an empty first turn. The program must
     * measure nothing until it has passed the baton once.
     */
    public RunningProgram overlapStart() {
        isStarting = true;
        return this;
    }

    private void resume() {
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (final IOException ex) {
            // The program has died while it waited. Its last output and its exit code say why.
            return;
        }
    }

    private Optional<String> nextLine(final long deadlineNs) throws InterruptedException {
        final long leftNs = deadlineNs - System.nanoTime();
        final Optional<String> line = leftNs > 0 ? lines.poll(leftNs, TimeUnit.NANOSECONDS) : null;
        if (line == null) {
            throw hung();
        }
        return line;
    }

    private void onLine(final String line) {
        final Matcher figure = FIGURE.matcher(line);
        if (figure.matches()) {
            contender.figures().put(new Figure(figure.group(1), figure.group(3)), Double.valueOf(figure.group(2)));
        } else {
            System.out.println("  " + (contender.isEarlier() ? contender.name() + ": " : "") + line);
        }
    }

    private void readOutput() {
        try {
            try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    lines.put(Optional.of(line));
                }
            } catch (final IOException ex) {
                lines.put(Optional.of("the rest of the output is lost: " + ex));
            }
            lines.put(Optional.empty());
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private ComparisonException hung() {
        return failure("hangs: its turn has not ended after " + turnLimit.toSeconds() + " s");
    }

    private ComparisonException failure(final String what) {
        return new ComparisonException(
                name + " of " + contender.build().home() + " (" + contender.name() + ") " + what);
    }

    /** Sends SIGTERM first, so that the program can stop its nodes and delete their data. */
    private void stop() throws InterruptedException {
        final List<ProcessHandle> descendants = process.descendants().toList();
        process.destroy();
        if (!process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        descendants.forEach(ProcessHandle::destroyForcibly);
        reader.interrupt();
    }
}
