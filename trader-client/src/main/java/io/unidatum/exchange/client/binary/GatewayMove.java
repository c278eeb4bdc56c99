package io.unidatum.exchange.client.binary;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Looks for a better gateway, on a thread of its own, while the current one says that it is stale. The current session
 * stays open until another gateway has accepted the logon. In an election every gateway is stale, and leaving would
 * start the grace period of cancel-on-disconnect for nothing.
 *
 * <p>The current address has its turn too, because a load balancer may pass a new connection to another gateway.
 */
final class GatewayMove {
    private final BinaryClientContext ctx;
    private final Connector connector;
    private final Wire current;
    private final long connectionId;
    private final LongSupplier eventsAfter;
    private final Thread thread;

    private volatile boolean isStale;
    private volatile long staleSinceNs;
    private volatile boolean isEnded;
    private Connector.Session successor;

    /** Prepares the move away from a session. The connector belongs to this object until {@link #end} returns. */
    GatewayMove(
            final BinaryClientContext ctx,
            final Connector connector,
            final Wire current,
            final long connectionId,
            final LongSupplier eventsAfter) {
        this.ctx = ctx;
        this.connector = connector;
        this.current = current;
        this.connectionId = connectionId;
        this.eventsAfter = eventsAfter;
        thread = new Thread(this::run, ctx.name() + "-move");
        thread.setDaemon(true);
    }

    boolean isStale() {
        return isStale;
    }

    /** Takes a change of the current gateway's state. Call on the reader thread. */
    void onStale(final boolean value) {
        staleSinceNs = System.nanoTime();
        isStale = value;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        LockSupport.unpark(thread);
    }

    /**
     * Waits for a logon in progress, once the current session has ended.
     *
     * @return the session that has taken its place; null if there is none.
     */
    Connector.Session end() throws InterruptedException {
        isEnded = true;
        LockSupport.unpark(thread);
        thread.join();
        return successor;
    }

    private void run() {
        int failed = 0;
        while (!isEnded && successor == null) {
            if (!isStale) {
                LockSupport.park();
            } else if (System.nanoTime() - staleSinceNs < ctx.stalePatienceNs()) {
                LockSupport.parkNanos(staleSinceNs + ctx.stalePatienceNs() - System.nanoTime());
            } else if (!tryNextGateway() && ++failed % ctx.gateways().size() == 0 && !isEnded) {
                LockSupport.parkNanos(ctx.maxBackOffNs());
            }
        }
    }

    private boolean tryNextGateway() {
        try {
            successor = connector.logOn(connector.nextGateway(), connectionId, eventsAfter.getAsLong());
            // This wakes the reader thread, which goes on with the new session.
            current.close();
            return true;
        } catch (final IOException | RuntimeException ex) {
            if (ex instanceof LoggedOutException logout && logout.isSuperseded()) {
                // The stale gateway has not heard of the takeover, and would go on passing this client's orders.
                isEnded = true;
                current.close();
            }
            return false;
        }
    }
}
