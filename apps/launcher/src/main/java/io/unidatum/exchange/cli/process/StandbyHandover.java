package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.runtime.Daemons;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/** Replaces a standby component with the active component within the same process. Thread safe. */
final class StandbyHandover implements AutoCloseable {
    private AutoCloseable running;

    /** Closes {@code first} and launches {@code second} when {@code due} completes. Any error fails the process. */
    StandbyHandover(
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
