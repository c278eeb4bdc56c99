package io.unidatum.exchange.drills.alarm;

import java.util.concurrent.TimeUnit;

/** Records when one alert fired and resolved. Thread safe. */
public final class AlertObservation {
    private final String alarm;
    private final long causedNs;
    private long firedNs;
    private String step = "";
    private long stepNs;
    private String lastStep = "";
    private long lastStepNs;
    private long goneNs;

    AlertObservation(final String alarm, final long causedNs) {
        this.alarm = alarm;
        this.causedNs = causedNs;
    }

    public String alarm() {
        return alarm;
    }

    /** Returns whether the alert both fired and resolved. */
    public synchronized boolean isComplete() {
        return hasFired() && isGone();
    }

    synchronized boolean hasFired() {
        return firedNs != 0;
    }

    synchronized boolean isFiring() {
        return hasFired() && !isGone();
    }

    private boolean isGone() {
        return goneNs != 0;
    }

    synchronized void follow(final String newStep, final long nowNs) {
        step = newStep;
        stepNs = nowNs;
    }

    /**
     * Records the current state. An alert may flap during a fault, so firing counts only before the first runbook step,
     * and resolving only after it.
     */
    synchronized void update(final boolean isFiringNow, final long nowNs) {
        final boolean isDealtWith = stepNs != 0;
        if (isFiringNow) {
            firedNs = hasFired() || isDealtWith ? firedNs : nowNs;
            goneNs = 0;
        } else if (isDealtWith && isFiring()) {
            goneNs = nowNs;
            lastStep = step;
            lastStepNs = stepNs;
        }
    }

    @Override
    public synchronized String toString() {
        if (!hasFired()) {
            return "did not fire";
        }
        final String fired = "fired after " + seconds(causedNs, firedNs) + " s; ";
        if (stepNs == 0) {
            return fired + "nothing was done about it";
        }
        return fired
                + (isGone()
                        ? "gone " + seconds(lastStepNs, goneNs) + " s after: " + lastStep
                        : "still fires after: " + step);
    }

    private static long seconds(final long fromNs, final long toNs) {
        return TimeUnit.NANOSECONDS.toSeconds(toNs - fromNs);
    }
}
