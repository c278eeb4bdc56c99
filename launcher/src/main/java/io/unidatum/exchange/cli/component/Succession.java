package io.unidatum.exchange.cli.component;

import io.unidatum.exchange.runtime.Daemons;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/** A component that stands by, and the one that takes its place in the same process. Thread safe. */
final class Succession implements AutoCloseable {
    private AutoCloseable running;

    /** Closes the first and launches the second once it is due; if it never will be, the process fails. */
    Succession(
            final Serving serving,
            final AutoCloseable first,
            final CompletableFuture<Void> due,
            final Serving.Launch second) {
        running = first;
        Daemons.start("succession", () -> {
            try {
                due.get();
                replace(serving, second);
            } catch (final Exception ex) {
                serving.failed(String.valueOf(ex.getMessage()));
            }
        });
    }

    @Override
    public synchronized void close() {
        CloseHelper.close(running);
        running = null;
    }

    private synchronized void replace(final Serving serving, final Serving.Launch second) throws Exception {
        if (running != null) {
            close();
            running = second.launch(serving);
        }
    }
}
