package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.NodeException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Skips an item for a while after its request fails, so that it does not block later items. Not thread safe. */
public final class ItemFailures {
    /**
     * The number of rounds for which a failed item is skipped. It must exceed one, or an item that is tried once per
     * round would never be skipped.
     */
    private static final int PAUSE_ROUNDS = 2;

    private final NetworkSession session;
    private final Map<String, Long> pausedUntilNs = new HashMap<>();

    /** The work on one item. */
    @FunctionalInterface
    public interface Step {
        void run() throws SQLException, NodeException;
    }

    public ItemFailures(final NetworkSession session) {
        this.session = session;
    }

    /**
     * Runs an item's step unless it has failed recently.
     *
     * @throws NodeException on an outage.
     */
    public void attempt(final String item, final Step step) throws SQLException, NodeException {
        final long nowNs = System.nanoTime();
        pausedUntilNs.values().removeIf(untilNs -> nowNs - untilNs >= 0);
        if (pausedUntilNs.containsKey(item)) {
            return;
        }
        try {
            step.run();
            session.alerts().clear(item);
        } catch (final NodeException ex) {
            final long pauseNs = TimeUnit.MILLISECONDS.toNanos(PAUSE_ROUNDS * session.context().roundMs);
            pausedUntilNs.put(item, System.nanoTime() + pauseNs);
            if (ex.isOutage()) {
                throw ex;
            }
            session.waits(item, item + " is put off: " + ex.getMessage());
        }
    }
}
