package io.unidatum.exchange.custody;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The last sequence committed to the ledger. Readers wait on it to see their own writes. Thread safe. */
final class CommittedSequence {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile long sequence;

    void onCommitted(final long newSequence) {
        sequence = newSequence;
        lock.lock();
        try {
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the ledger reaches a sequence; returns false on timeout. */
    boolean await(final long wanted, final long timeoutMs) throws InterruptedException {
        if (sequence >= wanted) {
            return true;
        }
        long leftNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        lock.lockInterruptibly();
        try {
            while (sequence < wanted && leftNs > 0) {
                leftNs = advanced.awaitNanos(leftNs);
            }
            return sequence >= wanted;
        } finally {
            lock.unlock();
        }
    }
}
