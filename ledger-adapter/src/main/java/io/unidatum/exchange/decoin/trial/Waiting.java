package io.unidatum.exchange.decoin.trial;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.decoin.node.Transfer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polling helpers for trials that wait for a block. */
final class Waiting {
    /** A node produces its first block several seconds after starting, and later ones every two seconds. */
    static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private Waiting() {}

    /** Polls until the condition holds; returns false on timeout. */
    static boolean until(final BooleanSupplier condition, final Duration within) {
        final long deadlineNs = System.nanoTime() + within.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        return true;
    }

    static boolean isConfirmed(final DecoinNodeClient node, final Transfer transfer) {
        return node.transaction(transfer.id())
                .join()
                .map(NodeTransaction::confirmed)
                .orElse(false);
    }
}
