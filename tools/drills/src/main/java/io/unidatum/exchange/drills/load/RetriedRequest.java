package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.driver.RestResponse;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Ensures that a REST request is executed once, however long an outage lasts. An attempt with an unknown outcome is
 * repeated only while the exchange remembers its idempotency key. After that, the request is looked up, and sent again
 * only if it is missing. Not thread safe.
 */
final class RetriedRequest {
    private static final long RETRY_WINDOW_NS = TimeUnit.SECONDS.toNanos(14);

    /** An attempt is valid for 10 s. The other 5 s allow for its result to appear in reads. */
    private static final long SETTLED_NS = TimeUnit.SECONDS.toNanos(15);

    private static final int FIRST_SERVER_ERROR = 500;

    private final Supplier<RestResponse> send;
    private final Supplier<RestResponse> lookUp;
    private final Predicate<RestResponse> isListed;
    private final LongSupplier nanoTime;
    private RestResponse lastResponse;
    private boolean isInDoubt;
    private long firstSentNs;
    private long lastSentNs;

    /**
     * Creates a request without sending it.
     *
     * @param send makes one attempt, with the present time and always with the same idempotency key.
     * @param lookUp reads a list that shows the request once it has been executed.
     */
    RetriedRequest(
            final Supplier<RestResponse> send,
            final Supplier<RestResponse> lookUp,
            final Predicate<RestResponse> isListed,
            final LongSupplier nanoTime) {
        this.send = send;
        this.lookUp = lookUp;
        this.isListed = isListed;
        this.nanoTime = nanoTime;
    }

    /** Takes the next step, and returns whether the request is known to have been executed. */
    boolean advance() {
        final long nowNs = nanoTime.getAsLong();
        try {
            if (!isInDoubt || nowNs - firstSentNs <= RETRY_WINDOW_NS) {
                return attempt(nowNs);
            }
            return nowNs - lastSentNs > SETTLED_NS && find();
        } catch (final UncheckedIOException ex) {
            // The gateway is down until it has restarted.
            return false;
        }
    }

    /** Returns the response to the last attempt that got one, or null. */
    RestResponse lastResponse() {
        return lastResponse;
    }

    private boolean attempt(final long nowNs) {
        final boolean wasInDoubt = isInDoubt;
        firstSentNs = wasInDoubt ? firstSentNs : nowNs;
        lastSentNs = nowNs;
        isInDoubt = true;
        lastResponse = send.get();
        final int status = lastResponse.status();
        isInDoubt = wasInDoubt || status >= FIRST_SERVER_ERROR && status != RestResponse.UNAVAILABLE;
        return lastResponse.isOk();
    }

    private boolean find() {
        final RestResponse list = lookUp.get();
        if (list.isOk() && isListed.test(list)) {
            return true;
        }
        // A list with a warning may be incomplete.
        isInDoubt = !list.isOk() || list.body().hasNonNull("warning");
        return false;
    }
}
