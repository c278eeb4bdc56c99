package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.util.List;

/**
 * The status of the read model.
 *
 * @param ready true if it has caught up with the journal and serves queries.
 * @param connected true if it is following the journal of at least one live member.
 * @param live true if the frames come live from the leader, rather than from replays.
 * @param sequence the sequence of the last event applied.
 * @param timeNs cluster time of that event, ns.
 * @param lagBytes the distance to the end of the recorded journal; -1 if it is unknown.
 * @param problem a description for operators; empty if healthy.
 * @param loaded true if all accounts and orders are known, though possibly stale.
 * @param authorised true if the gateway's own key may send clients' commands.
 * @param historyLost true if it has stopped permanently because the cluster's history contradicts what it holds.
 */
public record ReadModelStatus(
        boolean ready,
        boolean connected,
        boolean live,
        List<Integer> memberIds,
        long sequence,
        long timeNs,
        long lagBytes,
        String problem,
        boolean loaded,
        boolean authorised,
        boolean historyLost) {
    /** Returns the status of a view that is not loaded. */
    static ReadModelStatus none(final long sequence, final long timeNs, final String problem) {
        return new ReadModelStatus(false, false, false, List.of(), sequence, timeNs, -1, problem, false, false, false);
    }

    /** Returns the status of a view whose encoding version is too low to be served. */
    static ReadModelStatus awaitingUpgrade(final long sequence, final long timeNs) {
        return none(sequence, timeNs, UpgradeWindow.AWAITS_UPGRADE);
    }

    public boolean awaitsUpgrade() {
        return problem.equals(UpgradeWindow.AWAITS_UPGRADE);
    }

    /** The status of a view whose reader has stopped. */
    static ReadModelStatus stopped(final long sequence, final long timeNs, final JournalFault fault) {
        final String problem = fault.kind() + ": " + fault.message();
        return new ReadModelStatus(
                false, false, false, List.of(), sequence, timeNs, -1, problem, false, false, fault.isHistoryLost());
    }
}
