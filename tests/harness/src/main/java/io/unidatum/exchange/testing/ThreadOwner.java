package io.unidatum.exchange.testing;

import java.util.ArrayList;
import java.util.List;

/**
 * The test or test class that has started a thread, directly or through other threads. An owner collects the uncaught
 * errors of its threads. After its end, it passes them to the enclosing owner, and finally to the whole run. Thread
 * safe.
 */
public final class ThreadOwner {
    /** Owns the threads that no test has started. It never ends. */
    public static final ThreadOwner RUN = new ThreadOwner(null, "no test", "no test");

    private static final ThreadLocal<ThreadOwner> CURRENT = new InheritableThreadLocal<>();

    private final ThreadOwner enclosing;
    private final String className;
    private final String name;
    private final List<AssertionError> errors = new ArrayList<>();
    private final List<Class<? extends Throwable>> expected = new ArrayList<>();
    private boolean hasEnded;

    ThreadOwner(final ThreadOwner enclosing, final String className, final String name) {
        this.enclosing = enclosing;
        this.className = className;
        this.name = name;
    }

    /** Returns the owner of the calling thread. */
    public static ThreadOwner current() {
        final ThreadOwner owner = CURRENT.get();
        return owner == null ? RUN : owner;
    }

    /** Takes over the calling thread, and thereby the threads that it starts from now on. */
    void ownCurrentThread() {
        CURRENT.set(this);
    }

    /** Returns the simple name of the test class. */
    public String className() {
        return className;
    }

    synchronized void expect(final Class<? extends Throwable> type) {
        expected.add(type);
    }

    void onUncaughtError(final Thread thread, final Throwable error) {
        collect(new AssertionError(
                "uncaught error in the thread '" + thread.getName() + "', which " + name + " has started: " + error,
                error));
    }

    synchronized void end() {
        hasEnded = true;
    }

    /** Throws the first of the collected errors, with the others suppressed, and forgets all of them. */
    synchronized void throwErrors() {
        if (!errors.isEmpty()) {
            final AssertionError first = errors.remove(0);
            errors.forEach(first::addSuppressed);
            errors.clear();
            throw first;
        }
    }

    private synchronized void collect(final AssertionError error) {
        if (expected.stream().anyMatch(type -> type.isInstance(error.getCause()))) {
            return;
        }
        if (hasEnded) {
            enclosing.collect(error);
        } else {
            errors.add(error);
        }
    }
}
