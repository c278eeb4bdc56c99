package io.unidatum.exchange.benchmarks;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.stream.Stream;

/**
 * Processes and files that must not outlive a benchmark: ended and deleted, the last first, when this is closed, and
 * also when the benchmark is asked to end in its midst. Thread safe.
 */
public final class Cleanup implements AutoCloseable {
    private final Deque<AutoCloseable> all = new ArrayDeque<>();
    private final Thread atExit = new Thread(this::interrupted, "end-processes");

    public Cleanup() {
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Takes something over, and returns it. */
    public synchronized <T extends AutoCloseable> T add(final T belonging) {
        all.push(belonging);
        return belonging;
    }

    /**
     * Makes a folder.
     *
     * @param settings with {@code FOLDER}, below which it lies; by default where the system has such files.
     */
    public Path folder(final Settings settings, final String name) throws IOException {
        final Path folder = Files.createTempDirectory(parent(settings), name);
        add(() -> delete(folder));
        return folder;
    }

    /** Where a benchmark's folders lie; made if need be. */
    static Path parent(final Settings settings) throws IOException {
        final Path parent = Path.of(settings.word("FOLDER", System.getProperty("java.io.tmpdir")));
        return Files.isDirectory(parent) ? parent : Files.createDirectories(parent);
    }

    @Override
    public void close() {
        closeAll();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (final IllegalStateException ex) {
            // The process is ending already, and the hook finds nothing more to do.
            return;
        }
    }

    private void interrupted() {
        // What is measured while everything ends means nothing.
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        System.setErr(System.out);
        closeAll();
    }

    private synchronized void closeAll() {
        while (!all.isEmpty()) {
            try {
                all.pop().close();
            } catch (final Exception ex) {
                System.out.println("Could not be cleaned up: " + ex);
            }
        }
    }

    static void delete(final Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
