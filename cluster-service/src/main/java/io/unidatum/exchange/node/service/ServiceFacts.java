package io.unidatum.exchange.node.service;

import io.aeron.cluster.service.Cluster;
import io.unidatum.exchange.node.snapshot.SnapshotFacts;

/**
 * A sample of the service's state, for the node's health response. Positions are in bytes. Immutable.
 *
 * @param electionClosed whether no election is in progress.
 * @param leaderId the current or most recent leader; -1 if unknown.
 * @param term the leadership term id; -1 before the first term.
 * @param commitPosition the consensus module's commit position.
 * @param servicePosition the log position up to which the service has executed.
 * @param journalPosition the position after the last journal frame.
 * @param recordedPosition the position up to which the local archive has recorded the journal.
 * @param journalLive whether frames are being published; false while they are compared with the recording.
 * @param clusterTime the time of the last command, in ns.
 * @param egressDropped the number of responses that could not be sent.
 */
public record ServiceFacts(
        Cluster.Role role,
        boolean electionClosed,
        int leaderId,
        long term,
        long commitPosition,
        long servicePosition,
        long lastSequence,
        long chainHash,
        long journalPosition,
        long recordedPosition,
        boolean journalLive,
        long clusterTime,
        int sessions,
        long egressDropped,
        SnapshotFacts snapshots,
        int encodingVersion,
        RetentionFacts retention,
        PressureFacts pressure,
        TradingFacts trading) {
    /** The value before the service has started. */
    public static final ServiceFacts NONE = new ServiceFacts(
            Cluster.Role.FOLLOWER,
            false,
            -1,
            -1,
            0,
            0,
            0,
            0,
            0,
            0,
            false,
            0,
            0,
            0,
            SnapshotFacts.NONE,
            0,
            RetentionFacts.NONE,
            PressureFacts.NONE,
            TradingFacts.NONE);
}
