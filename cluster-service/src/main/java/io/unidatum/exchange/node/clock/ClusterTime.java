package io.unidatum.exchange.node.clock;

import io.aeron.cluster.service.ClusterClock;
import io.unidatum.exchange.runtime.time.SlewedClock;
import java.util.concurrent.TimeUnit;

/**
 * The two clocks of the consensus module, both in ns since 1970.
 *
 * <p>{@link #timeNanos()} measures timeouts. It ignores the system clock, because a step would look like missed
 * heartbeats, and cause an election or close all sessions.
 *
 * <p>{@link #time()} stamps the log and fires timers. A term begins at the system clock's time, or at the exchange's
 * time if that is later, and is slewed towards the system clock from there. So the exchange's time keeps running while
 * it is ahead, only a little slower, and the state machine needs no rule for that case.
 *
 * <p>The methods of {@link ClusterClock} are for the thread of the consensus module.
 */
public final class ClusterTime implements ClusterClock {
    private final SlewedClock clock;
    private final long startTimeNs;
    private final long startTicksNs;

    /** The state machine's last reported time, less {@link #leastElapsedNs()} at that moment. */
    private volatile long executedBaseNs;

    private long lastReadingNs;
    private long lastTimestampNs;

    public ClusterTime(final SlewedClock clock) {
        this.clock = clock;
        startTimeNs = clock.systemTime();
        startTicksNs = clock.ticks();
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time() {
        final long ticksNs = clock.ticks();
        lastReadingNs = startTimeNs + (ticksNs - startTicksNs);
        lastTimestampNs = clock.timeAt(ticksNs);
        return lastTimestampNs;
    }

    @Override
    public long timeNanos() {
        return startTimeNs + (clock.ticks() - startTicksNs);
    }

    @Override
    public long timeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(timeNanos());
    }

    /** Converts a timestamp to the clock of timeouts. */
    @Override
    public long convertToNanos(final long time) {
        return lastReadingNs + (time - lastTimestampNs);
    }

    /** Returns the value of {@link #timeNanos()} at the last call of {@link #time()}, which each duty cycle makes. */
    public long lastReadingNs() {
        return lastReadingNs;
    }

    /** The timestamp that a log entry would get now, if this member leads. Thread safe. */
    public long leaderTimeNs() {
        return clock.time();
    }

    /** Reads the system clock. Thread safe. */
    public long systemTimeNs() {
        return clock.systemTime();
    }

    /** Records the state machine's time after it has executed an entry or loaded a snapshot. Thread safe. */
    public void onExecuted(final long stateTimeNs) {
        executedBaseNs = stateTimeNs - leastElapsedNs();
    }

    /**
     * The earliest that the exchange's time can be by now, given what this member has executed. It includes the time
     * without a leader, so that deadlines pass during an election too.
     */
    long followerTimeNs() {
        return executedBaseNs + leastElapsedNs();
    }

    /** Sets the clock of timestamps for a term that this member leads. */
    void beginTerm() {
        clock.set(Math.max(clock.systemTime(), followerTimeNs()));
    }

    /** The least that any leader's time can have advanced since this process started, allowing for slewing. */
    private long leastElapsedNs() {
        final long elapsedNs = clock.ticks() - startTicksNs;
        return elapsedNs - (long) (elapsedNs * SlewedClock.MAX_SLEW);
    }
}
