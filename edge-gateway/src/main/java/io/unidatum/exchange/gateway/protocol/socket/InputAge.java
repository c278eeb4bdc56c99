package io.unidatum.exchange.gateway.protocol.socket;

import io.unidatum.exchange.runtime.duty.PauseDetector;
import java.util.concurrent.TimeUnit;

/**
 * Bounds how long the gateway has kept one connection's input waiting, for requests that carry no time of their own.
 *
 * <p>Input waits while the event loop stalls or reading is suspended. An empty socket does not prove that all of it has
 * been read, because more may follow from a proxy or from the client's send buffer. Such delays therefore count against
 * all later input, until the connection has been quiet or the client has echoed a {@linkplain #mark() mark}. Only the
 * delays add up, so a short stall never makes a busy connection stale. Thread safe.
 */
public final class InputAge {
    private static final long PROBE_NS = TimeUnit.SECONDS.toNanos(1);

    private final PauseDetector loop;
    private boolean isPipelined;
    private boolean isSuspended;
    private long suspendedSinceNs;
    private long lastInputNs;

    /** The sum of this connection's own delays. Like {@code clearedNs} and {@code markedNs}, it only grows. */
    private long heldNs;

    /** The part of the loop's and the connection's delays that cannot have affected any unread input. */
    private long clearedNs;

    private long markedNs;

    InputAge(final PauseDetector loop) {
        this.loop = loop;
        // The connection may have waited in the accept backlog during a recent stall.
        clearedNs = loop.settled().pausedNs();
        lastInputNs = loop.now().timeNs();
    }

    /**
     * Records a message, which must just have been read on the connection's event loop.
     *
     * @return the earliest time at which it can have been sent, but for delays in the network, in ms since the epoch.
     */
    public long onInput() {
        // Read first, so that a pause between the two readings makes the result earlier rather than later.
        final long nowMs = System.currentTimeMillis();
        return nowMs - TimeUnit.NANOSECONDS.toMillis(ageOfInputNs());
    }

    synchronized long ageOfInputNs() {
        final PauseDetector.Reading settled = loop.settled();
        if (!isPipelined || !isSuspended && settled.timeNs() - lastInputNs > 0) {
            clearedNs = Math.max(clearedNs, settled.pausedNs() + heldNs);
        }
        final PauseDetector.Reading now = loop.now();
        lastInputNs = now.timeNs();
        return delaysNs(now) - clearedNs;
    }

    /** Declares that the client sends without waiting for responses, so that any amount of input can queue up. */
    synchronized void onPipelining() {
        isPipelined = true;
    }

    public synchronized boolean isPipelined() {
        return isPipelined;
    }

    /** Records that the next input has waited for an earlier request, which took the given time. */
    synchronized void onWaited(final long durationNs) {
        heldNs += durationNs > PauseDetector.MIN_PAUSE_NS ? durationNs : 0;
        lastInputNs = loop.now().timeNs();
    }

    /** Records that the gateway has stopped reading from the connection. */
    public synchronized void onSuspended() {
        if (!isSuspended) {
            isSuspended = true;
            suspendedSinceNs = loop.now().timeNs();
        }
    }

    public synchronized void onResumed() {
        if (isSuspended) {
            isSuspended = false;
            lastInputNs = loop.now().timeNs();
            heldNs += lastInputNs - suspendedSinceNs;
        }
    }

    synchronized boolean isSuspended() {
        return isSuspended;
    }

    /** Whether a new mark is needed, because too much delay is neither cleared nor covered by a mark already sent. */
    synchronized boolean needsMark() {
        return delaysNs(loop.now()) - Math.max(clearedNs, markedNs) > PROBE_NS;
    }

    /** Returns a value for the client to echo. Input that follows the echo cannot be affected by the delays so far. */
    synchronized long mark() {
        markedNs = delaysNs(loop.now());
        return markedNs;
    }

    /** Must be called in the order of the connection's input. A value above the latest mark is ignored. */
    synchronized void onEcho(final long mark) {
        if (mark <= markedNs) {
            clearedNs = Math.max(clearedNs, mark);
        }
    }

    /** Whether input that arrived during a stall may not have been read yet. */
    boolean isAfterStall() {
        return loop.now().pausedNs() > loop.settled().pausedNs();
    }

    private long delaysNs(final PauseDetector.Reading now) {
        return now.pausedNs() + heldNs + (isSuspended ? now.timeNs() - suspendedSinceNs : 0);
    }
}
