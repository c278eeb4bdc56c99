package io.unidatum.exchange.client;

/** Notified of the cluster's leader on the client's thread. It must not block. */
@FunctionalInterface
public interface LeaderListener {
    /** Called after an election, and for each new session, so a term may be reported more than once. */
    void onLeader(long leadershipTermId, int leaderMemberId);
}
