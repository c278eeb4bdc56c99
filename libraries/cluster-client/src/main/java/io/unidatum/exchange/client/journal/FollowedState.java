package io.unidatum.exchange.client.journal;

/** State that a {@link StateFollower} builds and keeps current. All calls are made on the follower's thread. */
public interface FollowedState {
    /**
     * Discards the state before each attempt to load it. Release the old state here: the heap may not hold two copies.
     *
     * @return the handler for the snapshot's messages.
     */
    SnapshotMessageHandler reset();

    /**
     * Called when the snapshot has been loaded.
     *
     * @param snapshot its point in the journal, or {@link JournalPoint#START} if the cluster has no snapshot.
     * @return the point after which to read the journal, which is normally the snapshot's.
     */
    default JournalPoint onLoaded(final JournalPoint snapshot) {
        return snapshot;
    }

    /** Returns the handler for the journal's events. Called once after each {@link #onLoaded}. */
    JournalHandler journalHandler();

    /**
     * Called when a fault has ended the reading of the journal.
     *
     * @param willReload the decision of the {@link FaultPolicy}; if false, this is the last call.
     */
    void onFault(JournalFault fault, boolean willReload);
}
