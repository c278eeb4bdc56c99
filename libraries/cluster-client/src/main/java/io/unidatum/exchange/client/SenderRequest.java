package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Sends OpenSender for the session's key, and repeats it until the cluster answers. Confined to one thread. */
final class SenderRequest {
    /** How long to wait before asking a cluster again that has rejected the request. */
    static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long VALIDITY_NS = TimeUnit.SECONDS.toNanos(20);

    private final CommandEncoder encoder = new CommandEncoder();
    private final int windowSize;
    private final long resendIntervalNs;
    private final long requestIdHigh;
    private final LongSupplier clusterTimeNs;
    private long requestIdLow;
    private boolean isWanted;
    private boolean isDue;
    private boolean wasSent;
    private long nextSendNs;

    /**
     * Creates a request that is not wanted yet.
     *
     * @param requestIdHigh a random number, which distinguishes this client's requests from all others.
     */
    SenderRequest(
            final int windowSize,
            final long resendIntervalNs,
            final long requestIdHigh,
            final LongSupplier clusterTimeNs) {
        this.windowSize = windowSize;
        this.resendIntervalNs = resendIntervalNs;
        this.requestIdHigh = requestIdHigh;
        this.clusterTimeNs = clusterTimeNs;
    }

    /** Starts a new request, to be sent at once. */
    void ask() {
        requestIdLow++;
        isWanted = true;
        isDue = true;
        wasSent = false;
    }

    /** Starts a new request, to be sent after {@link #RETRY_NS}. */
    void askLater(final long nowNs) {
        ask();
        isDue = false;
        nextSendNs = nowNs + RETRY_NS;
    }

    /** Ends the wait of a request that has not been sent yet. */
    void hurry() {
        isDue |= !wasSent;
    }

    /** Repeats the request at once, because an earlier copy may be lost. */
    void onNewTerm() {
        isDue = true;
    }

    int send(final CommandTransport transport, final long nowNs) {
        if (!isWanted || !isDue && nowNs - nextSendNs < 0) {
            return 0;
        }
        // All copies have one request id, so that they take only one of the cluster's senders.
        encoder.requestId(requestIdHigh, requestIdLow)
                .validUntil(clusterTimeNs.getAsLong() + VALIDITY_NS)
                .openSender()
                .window(windowSize);
        if (transport.offer(encoder.buffer(), 0, encoder.length()) <= 0) {
            return 0;
        }
        isDue = false;
        wasSent = true;
        nextSendNs = nowNs + resendIntervalNs;
        return 1;
    }

    /** Ends the request and returns true if this is the first answer to it. */
    boolean takeAnswer(final CommandOutcomeDecoder outcome) {
        if (!isWanted || outcome.requestIdHigh() != requestIdHigh || outcome.requestIdLow() != requestIdLow) {
            return false;
        }
        isWanted = false;
        return true;
    }
}
