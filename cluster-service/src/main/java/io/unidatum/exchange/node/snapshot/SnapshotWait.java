package io.unidatum.exchange.node.snapshot;

import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Provides blocking waits for a snapshot's thread. Each wait throws once the snapshot is abandoned. The thread is never
 * interrupted, because that would close the Aeron client that it shares with the service.
 */
record SnapshotWait(SnapshotContext ctx, Future<?> snapshot) implements IdleStrategy {
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(500);

    boolean isRunning() {
        return !snapshot.isDone();
    }

    void checkRunning() {
        if (!isRunning()) {
            throw new CancellationException("the snapshot was abandoned");
        }
    }

    void until(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + ctx.timeoutNs();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("timed out waiting for " + what + ": check the disk");
            }
            idle();
        }
    }

    void park() {
        LockSupport.parkNanos(PARK_NS);
        checkRunning();
    }

    @Override
    public void idle(final int workCount) {
        if (workCount <= 0) {
            idle();
        }
    }

    @Override
    public void idle() {
        ctx.wakeArchive().run();
        park();
    }

    @Override
    public void reset() {
        // There is no back-off to reset.
    }
}
