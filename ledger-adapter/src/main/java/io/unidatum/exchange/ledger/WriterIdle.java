package io.unidatum.exchange.ledger;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Parks the writer's thread. The follower unparks it for each batch, so an active writer can sleep long. Start-up,
 * retries and takeovers are polled.
 */
record WriterIdle(LedgerWriter writer) implements IdleStrategy {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long AWAIT_BATCH_NS = TimeUnit.MILLISECONDS.toNanos(250);

    @Override
    public void idle(final int workCount) {
        if (workCount <= 0) {
            idle();
        }
    }

    @Override
    public void idle() {
        LockSupport.parkNanos(writer.awaitsBatch() ? AWAIT_BATCH_NS : POLL_NS);
    }

    @Override
    public void reset() {}
}
