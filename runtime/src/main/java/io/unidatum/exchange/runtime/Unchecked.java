package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Calls what throws checked exceptions, for callers who can do nothing about them. An interrupt always stays set. */
public final class Unchecked {
    private Unchecked() {}

    /** Input or output with a result. */
    @FunctionalInterface
    public interface Call<T> {
        T call() throws IOException, InterruptedException;
    }

    /** Input or output without one. */
    @FunctionalInterface
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Blocks the thread. */
    @FunctionalInterface
    public interface Wait {
        void await() throws InterruptedException;
    }

    /** Fails with an {@link UncheckedIOException}, or with an {@link IllegalStateException} if it is interrupted. */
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

    /** Fails as {@link #get} does. */
    public static void run(final Work work) {
        get(() -> {
            work.run();
            return null;
        });
    }

    /** Returns early if the thread is interrupted. */
    public static void await(final Wait wait) {
        try {
            wait.await();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
