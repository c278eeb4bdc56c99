package io.aeron.cluster;

/**
 * The times from which a consensus module's deadlines follow, in ns of its clock for timeouts. Confined to its thread.
 */
public interface ConsensusTimes {
    long nowNs();

    boolean isLeader();

    /** Whether the module waits for something that sends no signal, such as the service or a stalled disk. */
    boolean isPolling();

    /** When the leader last sent its commit position, or when this follower last received it. */
    long commitNoticeNs();

    /** When this follower last reported its position. */
    long reportNs();

    /** The earliest time after an election at which a heartbeat can be missed. */
    long graceEndNs();

    /** The deadline of the state machine's timer, or {@code Long.MAX_VALUE} if there is none. */
    long timerNs();

    /** All members. On the leader, each has the time of its last report. */
    ClusterMember[] members();
}
