package io.unidatum.exchange.drills;

/** Releases resources when a signal such as Ctrl-C terminates a drill, in which case finally blocks do not run. */
final class SignalCleanup {
    private final Thread hook;

    /** Registers a shutdown hook that closes the resources in order. */
    SignalCleanup(final AutoCloseable... resources) {
        hook = new Thread(() -> closeAll(resources), "signal-cleanup");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Removes the hook, once the drill has finished and can do its own cleanup. */
    void cancel() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException ex) {
            // The JVM is already shutting down.
        }
    }

    private static void closeAll(final AutoCloseable... resources) {
        for (final AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (final Exception ex) {
                System.err.println("not cleaned up: " + ex);
            }
        }
    }
}
