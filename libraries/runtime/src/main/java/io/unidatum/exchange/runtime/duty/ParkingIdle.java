package io.unidatum.exchange.runtime.duty;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** An idle strategy that parks, for threads that own no sockets. */
final class ParkingIdle extends WakingIdle {
    private volatile Thread thread;

    ParkingIdle(final WakeGroup group, final LongSupplier restNs) {
        super(group, restNs);
    }

    @Override
    void await(final long timeoutMs) {
        if (thread == null) {
            thread = Thread.currentThread();
        }
        LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    @Override
    void signal() {
        LockSupport.unpark(thread);
    }
}
