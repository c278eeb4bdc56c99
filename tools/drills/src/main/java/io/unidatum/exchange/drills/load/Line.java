package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.drills.history.Kind;
import java.util.concurrent.CompletableFuture;

/** A connection to a gateway over one protocol. Thread safe. */
interface Line extends AutoCloseable {
    /** Sends a request. The future never fails; errors are reported as an {@link AttemptResult}. */
    CompletableFuture<AttemptResult> send(LoadCall call);

    /** Returns whether this line supports the given kind of request. */
    boolean carries(Kind kind);

    /**
     * Returns whether a command first sent on another line may be retried on this one. A different protocol would
     * encode it differently, and the exchange rejects a reused id with different content.
     */
    boolean repeats(Line other);

    /**
     * Returns how long an in-doubt command may be retried. Once the exchange has forgotten its id, a retry could take
     * effect a second time.
     *
     * @return the window in ns from the first attempt, or 0 if the line retries internally.
     */
    long retryWindowNs();

    /** Returns the process name of the target gateway. */
    String gateway();

    @Override
    void close();
}
