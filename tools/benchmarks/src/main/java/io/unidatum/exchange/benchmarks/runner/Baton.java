package io.unidatum.exchange.benchmarks.runner;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Lets the programs of two builds take turns many times a second. A shared machine's speed changes within seconds, so
 * only such short turns expose both builds to the same conditions. {@link RunningProgram} is the other end.
 */
public final class Baton {
    /** The setting that is present if a program's standard input and output lead to a {@link RunningProgram}. */
    static final String SETTING = "BENCH_BATON";

    /** The line that a program prints at the end of its turn. It continues when it reads a byte. */
    static final String PASSED = "BATON";

    private static final boolean IS_SHARED = System.getenv(SETTING) != null;

    private Baton() {}

    /** Ends this program's turn, and waits for its next one. Call this only while no clock runs. */
    public static void pass() {
        if (!IS_SHARED) {
            return;
        }
        System.out.println(PASSED);
        try {
            if (System.in.read() < 0) {
                throw new IOException("the benchmark that started this program has ended");
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
