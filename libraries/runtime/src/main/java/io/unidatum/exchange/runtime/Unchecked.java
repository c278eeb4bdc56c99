package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Wraps checked exceptions for callers that cannot handle them. The thread's interrupt status is preserved. */
public final class Unchecked {
    private Unchecked() {}

    /** An I/O operation that returns a result. */
    @FunctionalInterface
    public interface Call<T> {
        T call() throws IOException, InterruptedException;
    }

    /** An I/O operation with no result. */
    @FunctionalInterface
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** An interruptible blocking operation. */
    @FunctionalInterface
    public interface Wait {
        void await() throws InterruptedException;
    }

    /**
     * Runs a call, throwing {@link UncheckedIOException} on I/O errors or {@link IllegalStateException} on interrupt.
     */
    public static <T> T get(final Call<T> call) {
        try {
            return call.call();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    /** Runs an operation, wrapping exceptions as {@link #get} does. */
    public static void run(final Work work) {
        get(() -> {
            work.run();
            return null;
        });
    }

    /** Runs a blocking operation, and returns early if the thread is interrupted. */
    public static void await(final Wait wait) {
        try {
            wait.await();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
