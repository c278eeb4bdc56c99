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
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tracks the processes and files that must not outlive a benchmark. They are released in reverse order on close, or by
 * a shutdown hook if the benchmark is interrupted. Thread safe.
 */
public final class Cleanup implements AutoCloseable {
    private final Deque<AutoCloseable> all = new ArrayDeque<>();
    private final Thread atExit = new Thread(this::interrupted, "end-processes");

    public Cleanup() {
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Registers a resource for cleanup and returns it. */
    public synchronized <T extends AutoCloseable> T add(final T resource) {
        all.push(resource);
        return resource;
    }

    /**
     * Creates a temporary folder that is deleted on close.
     *
     * @param settings {@code FOLDER} is its parent; the default is the system's temporary folder.
     */
    public Path folder(final Settings settings, final String name) throws IOException {
        final Path folder = Files.createTempDirectory(parent(settings), name);
        add(() -> delete(folder));
        return folder;
    }

    /** Creates a temporary folder for programs. It ignores {@code FOLDER}, whose disk may forbid executing them. */
    public Path programFolder() throws IOException {
        return folder(new Settings(Map.of()), "bench-programs");
    }

    /** Returns the parent of all benchmark folders, creating it if necessary. */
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
            // The JVM is already shutting down, and the hook has nothing left to close.
            return;
        }
    }

    private void interrupted() {
        // Suppress further output: measurements taken during shutdown are meaningless.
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
