package io.unidatum.exchange.node.service;

import io.aeron.cluster.service.Cluster;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;

/**
 * The cluster's only timer. It fires at the state machine's next deadline, in case no command arrives by then.
 *
 * <p>The timer is only ever moved earlier. If the deadline has been postponed, the timer fires without effect and is
 * rescheduled. Deadlines that every command postpones thus cost one message per firing rather than one per command, and
 * there are no messages without deadlines.
 *
 * <p>Every timer event reschedules the timer, to the far future if there is no deadline. When a follower's consensus
 * module reads a timer event from the log, it cancels the timer with that id or, if there is none, the next one to be
 * scheduled. Without the rescheduling, a follower would lose a timer that was set between a firing and its event. For
 * the same reason, the timer is never cancelled.
 *
 * <p>If a firing leaves work that is already due, as a slice of a large cancel does, the timer rests before the next.
 * The state machine cancels orders several times faster than the journal's readers apply the events. Without the rest,
 * the responses and market data of all other markets would queue behind those events.
 */
final class DeadlineTimer {
    static final long CORRELATION_ID = 1;

    /** A cluster time (ns) that is never reached. {@code Long.MAX_VALUE} has a special meaning in Aeron. */
    static final long FAR_FUTURE = Long.MAX_VALUE / 2;

    private static final long NOT_SET = Long.MAX_VALUE;

    /** The rest is a multiple of the time that the work took, so that it suits slow and busy machines too. */
    static final int REST_PER_WORK = 8;

    /** Bounds the delay of other deadlines if no command arrives, and the effect of a pause of the process. */
    static final long MAX_REST_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Cluster cluster;
    private final EpochNanoClock clock;
    private final LongSupplier nextDeadline;
    /** The deadline that this node last scheduled. It may differ between nodes. */
    private long setTo = NOT_SET;

    private long restEndNs;

    /** {@code clock} is the one from which this node takes the cluster time when it leads. */
    DeadlineTimer(final Cluster cluster, final EpochNanoClock clock, final LongSupplier nextDeadline) {
        this.cluster = cluster;
        this.clock = clock;
        this.nextDeadline = nextDeadline;
    }

    /** Ensures that the timer fires by the next deadline, unless it rests. Call when the state may have changed. */
    void update() {
        final long deadline = nextFiring();
        if (deadline < setTo) {
            set(deadline);
        }
    }

    /** Schedules any pending deadline again, because a new leader or a restored node may not have the timer. */
    void renew() {
        setTo = NOT_SET;
        restEndNs = 0;
        update();
    }

    /**
     * Reschedules the timer after it has fired and the state machine has done its work.
     *
     * @param stateTimeNs the state machine's time.
     * @param workNs how long the work took.
     */
    void onFired(final long stateTimeNs, final long workNs) {
        final boolean isWorkLeft = nextDeadline.getAsLong() <= stateTimeNs;
        restEndNs = isWorkLeft ? clock.nanoTime() + Math.min(REST_PER_WORK * workNs, MAX_REST_NS) : 0;
        set(Math.min(nextFiring(), FAR_FUTURE));
    }

    private long nextFiring() {
        return Math.max(nextDeadline.getAsLong(), restEndNs);
    }

    private void set(final long deadline) {
        final IdleStrategy idleStrategy = cluster.idleStrategy();
        idleStrategy.reset();
        while (!cluster.scheduleTimer(CORRELATION_ID, deadline)) {
            idleStrategy.idle();
        }
        setTo = deadline;
    }
}
