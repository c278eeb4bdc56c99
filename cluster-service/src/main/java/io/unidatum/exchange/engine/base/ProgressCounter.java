package io.unidatum.exchange.engine.base;

/**
 * Counts the steps of a long task that writes no events, and regularly reports progress to the host. Otherwise clients
 * would take the silence for a dead leader and give up their sessions.
 */
public final class ProgressCounter {
    private static final int STEPS_PER_REPORT = 1 << 14;

    private final Runnable listener;
    private int steps;

    public ProgressCounter(final Runnable listener) {
        this.listener = listener;
    }

    public void step() {
        if (++steps == STEPS_PER_REPORT) {
            steps = 0;
            listener.run();
        }
    }
}
