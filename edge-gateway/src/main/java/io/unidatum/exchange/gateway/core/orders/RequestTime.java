package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.TimeUnit;

/**
 * When a request was made, and for how long it may take effect. Its deadline holds for every command that the request
 * causes, however long it waits in a socket, in the gateway or for a leader.
 *
 * @param epochMs real time, as on this gateway's clock. {@link CommandDeadlines} converts it to cluster time.
 * @param windowMs the time from then until the deadline. A longer one than {@link #MAX_WINDOW_MS} is capped.
 * @param isFromClient whether the client stated the time. Only then does a late cancel spare newer orders.
 * @param cancelMs the time that counts for the request's cancels. {@link ConnectionOrder} may make it a later one.
 */
public record RequestTime(long epochMs, long windowMs, boolean isFromClient, long cancelMs) {
    /** The window of a request that names none. It leaves 5 s to a client whose clock is 10 s behind. */
    public static final long DEFAULT_WINDOW_MS = 15_000;

    /**
     * The longest window. To allow for clock skew between gateways, it is 5 s less than the shortest time for which the
     * cluster remembers a request.
     */
    public static final long MAX_WINDOW_MS = 20_000;

    /** How far a client's clock may be ahead. A protocol must refuse orders with a later time. */
    public static final long MAX_AHEAD_MS = 10_000;

    /** An earlier time means that the client sent seconds instead of milliseconds. */
    public static final long EARLIEST_MS = TimeUnit.DAYS.toMillis(10 * 365);

    public RequestTime {
        epochMs = Math.max(0, epochMs);
        windowMs = Math.max(0, Math.min(windowMs, MAX_WINDOW_MS));
    }

    public static RequestTime ofClient(final long epochMs, final long windowMs) {
        return new RequestTime(epochMs, windowMs, true, epochMs);
    }

    /** For a request without a time, which cannot have reached this gateway's machine before the given time. */
    public static RequestTime notBefore(final long epochMs) {
        return new RequestTime(epochMs, DEFAULT_WINDOW_MS, false, epochMs);
    }

    /** For a command that the gateway itself originates. */
    public static RequestTime now() {
        return notBefore(System.currentTimeMillis());
    }

    /** Returns the time of the request's cancels. */
    RequestTime ofCancels() {
        return new RequestTime(cancelMs, windowMs, isFromClient, cancelMs);
    }

    /** Whether the deadline has passed at the given real time. */
    public boolean isLate(final long nowMs) {
        return epochMs < nowMs - windowMs;
    }
}
