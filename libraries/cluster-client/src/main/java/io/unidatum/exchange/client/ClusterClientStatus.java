package io.unidatum.exchange.client;

/**
 * The status of a client's connection to the cluster. It is at most about two seconds old, because an idle client
 * queries the cluster every second.
 *
 * @param connected true if a session is open and a response arrived within the silence timeout.
 * @param leaderMemberId the last known leader; -1 before the first session.
 * @param leadershipTermId the session's term; -1 before the first session.
 * @param lastAnswerAgeNs time since the last response in ns; {@link Long#MAX_VALUE} if there was none.
 * @param lastSequence the highest event sequence seen in a response; 0 if none.
 * @param clusterTimeNs the estimated cluster time in ns.
 * @param problem a human-readable reason for being disconnected; empty while connected.
 */
public record ClusterClientStatus(
        boolean connected,
        int leaderMemberId,
        long leadershipTermId,
        long lastAnswerAgeNs,
        long lastSequence,
        long clusterTimeNs,
        int pendingCommands,
        String problem) {}
