package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.Executor;

/**
 * Measures for how long an event loop has been reading requests without getting to its tasks. This reveals the requests
 * that wait in its sockets, where they cannot be counted. Confined to that loop.
 */
final class LoopDelay {
    private final Executor loop;
    private boolean isProbeQueued;
    private long queuedNs;
    private final Runnable probe = () -> isProbeQueued = false;

    LoopDelay(final Executor loop) {
        this.loop = loop;
    }

    /** Returns the time since the first call in the loop's current iteration. */
    long measureNs(final long nowNs) {
        if (!isProbeQueued) {
            isProbeQueued = true;
            queuedNs = nowNs;
            loop.execute(probe);
        }
        return nowNs - queuedNs;
    }
}
