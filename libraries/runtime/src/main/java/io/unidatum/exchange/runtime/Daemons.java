package io.unidatum.exchange.runtime;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates named daemon threads and pools. */
public final class Daemons {
    private static final long IDLE_S = 30;

    private Daemons() {}

    public static ThreadFactory named(final String name) {
        return task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** A pool whose threads end when idle. It rejects a task when {@code maxWaiting} are already queued. */
    public static ThreadPoolExecutor pool(final String name, final int threads, final int maxWaiting) {
        final ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_S, TimeUnit.SECONDS, new ArrayBlockingQueue<>(maxWaiting), named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    public static Thread start(final String name, final Runnable task) {
        final Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }
}
