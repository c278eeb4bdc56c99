package io.unidatum.exchange.node.service;

import io.aeron.cluster.service.Cluster;
import java.util.function.LongSupplier;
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
 */
final class DeadlineTimer {
    static final long CORRELATION_ID = 1;

    /** A cluster time (ns) that is never reached. {@code Long.MAX_VALUE} has a special meaning in Aeron. */
    static final long FAR_FUTURE = Long.MAX_VALUE / 2;

    private static final long NOT_SET = Long.MAX_VALUE;

    private final Cluster cluster;
    private final LongSupplier nextDeadline;
    /** The deadline that this node last scheduled. It may differ between nodes. */
    private long setTo = NOT_SET;

    DeadlineTimer(final Cluster cluster, final LongSupplier nextDeadline) {
        this.cluster = cluster;
        this.nextDeadline = nextDeadline;
    }

    /** Ensures that the timer fires no later than the next deadline. Call whenever the state may have changed. */
    void update() {
        final long deadline = nextDeadline.getAsLong();
        if (deadline < setTo) {
            set(deadline);
        }
    }

    /** Schedules any pending deadline again, because a new leader or a restored node may not have the timer. */
    void renew() {
        setTo = NOT_SET;
        update();
    }

    /** Reschedules the timer after it has fired and the due work has been done. */
    void onFired() {
        set(Math.min(nextDeadline.getAsLong(), FAR_FUTURE));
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
