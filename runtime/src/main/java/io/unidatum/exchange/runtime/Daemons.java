package io.unidatum.exchange.runtime;

import java.util.concurrent.ThreadFactory;

/** Threads that keep no process alive. */
public final class Daemons {
    private Daemons() {}

    public static ThreadFactory named(final String name) {
        return task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    public static Thread start(final String name, final Runnable task) {
        final Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }
}
