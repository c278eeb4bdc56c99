package io.unidatum.exchange.node.service;

/** Is told of each leadership term in the log before the state machine is, on the service's thread. */
@FunctionalInterface
public interface TermListener {
    /**
     * A term begins.
     *
     * @param lastSequence of the terms before it.
     * @param lastTimeNs cluster time at their end.
     */
    void onNewTerm(long leadershipTermId, long termBaseLogPosition, long lastSequence, long lastTimeNs);
}
