package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.runtime.Daemons;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads that wait for the cluster's answers, there only while there is something to wait for. */
public final class CommandThreads {
    private static final int THREADS = 4;
    private static final long IDLE_S = 10;

    private CommandThreads() {}

    /** Makes some, named after their owner. */
    public static ExecutorService create(final String whose) {
        final ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Daemons.named(whose + "-command"));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
