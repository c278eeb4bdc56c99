package io.unidatum.exchange.testing;

import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Starts a server on the port of one that has just been closed. The port can stay bound for a moment: a child process
 * that another test is starting inherits this JVM's sockets, and holds them until it has closed its copies.
 */
public final class Rebinding {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofMillis(5);

    /** Binds a port, and leaves nothing open if it fails. */
    @FunctionalInterface
    public interface Launch<T> {
        T call() throws IOException;
    }

    private Rebinding() {}

    /** Launches the server as soon as its port is free. Any other failure is thrown at once. */
    public static <T> T whenPortIsFree(final Launch<T> launch) throws IOException {
        final long deadlineNs = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                return launch.call();
            } catch (final IOException ex) {
                if (!isPortInUse(ex) || System.nanoTime() - deadlineNs > 0) {
                    throw ex;
                }
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        }
    }

    private static boolean isPortInUse(final Throwable failure) {
        return failure != null && (failure instanceof BindException || isPortInUse(failure.getCause()));
    }
}
