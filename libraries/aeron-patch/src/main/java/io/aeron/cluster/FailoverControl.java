package io.aeron.cluster;

/**
 * Operations with which an application can shorten a change of leader. They affect when an election starts and who
 * stands, never what it takes to win. Call them on the thread of the consensus module, between two duty cycles.
 */
public interface FailoverControl {
    /** Returns all members with their last reported positions. The caller must not modify them. */
    ClusterMember[] members();

    /** Returns how far the local archive has recorded the log, or -1 while it is not recording. */
    long recordedPosition();

    /** Returns how far this member has written the log as leader. */
    long publishedPosition();

    /** Makes the next duty cycle poll the driver, the archive and the sessions, instead of every 10 ms. */
    void requestSlowTick();

    /** Makes a leader that is about to close take no more commands, without closing its sessions. */
    void suspendIngress();

    /** Starts an election as if the leader had ended its log, so that the ballot does not wait for its vote. */
    void electWithoutLeader();

    /**
     * Makes a leader end its log and leave the next election to the others: it neither stands nor votes for one
     * heartbeat timeout. Blocks until the archive has stopped recording. There must be no election in progress.
     */
    void stepDown();
}
