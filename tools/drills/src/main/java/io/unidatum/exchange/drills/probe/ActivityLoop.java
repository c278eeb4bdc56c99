package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.runtime.Unchecked;
import java.time.Duration;
import java.time.LocalTime;

/** Repeats an activity on its own thread, one operation at a time, and measures how long the customer waits. */
final class ActivityLoop {
    private final String name;
    private final Activity activity;
    private final Duration pause;
    private final OutageMeter meter = new OutageMeter(System::nanoTime);
    private final Thread thread;
    private volatile boolean isStopping;
    private volatile String lastFailure = "none";

    ActivityLoop(final String name, final Activity activity, final Duration pause) {
        this.name = name;
        this.activity = activity;
        this.pause = pause;
        thread = new Thread(this::run, name);
    }

    String name() {
        return name;
    }

    Activity activity() {
        return activity;
    }

    OutageMeter meter() {
        return meter;
    }

    String lastFailure() {
        return lastFailure;
    }

    void start() {
        thread.start();
    }

    /** Lets the current operation complete, and begins no other. */
    void stop() {
        isStopping = true;
    }

    boolean hasStopped() {
        return !thread.isAlive();
    }

    private void run() {
        for (long number = 1; !isStopping; number++) {
            final String id = name + "-" + number;
            meter.onAttempt();
            try {
                activity.perform(id);
                meter.onSuccess();
            } catch (final Exception ex) {
                lastFailure = LocalTime.now() + " " + id + ": " + ex;
                System.out.println(lastFailure);
            }
            Unchecked.await(() -> Thread.sleep(pause.toMillis()));
        }
    }
}
