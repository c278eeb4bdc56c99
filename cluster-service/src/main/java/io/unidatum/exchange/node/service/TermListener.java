package io.unidatum.exchange.node.service;

/** Notified of each leadership term in the log before the state machine is, on the service's thread. */
@FunctionalInterface
public interface TermListener {
    /**
     * Called at the start of a term.
     *
     * @param lastSequence the last sequence of the preceding terms.
     * @param lastTimeNs the cluster time at the end of the preceding terms.
     */
    void onNewTerm(long leadershipTermId, long termBaseLogPosition, long lastSequence, long lastTimeNs);
}
