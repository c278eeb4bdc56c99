package io.unidatum.exchange.client.journal;

/** Learns when the frames that a reader receives live were committed, so that their delay can be measured. */
@FunctionalInterface
public interface CommitListener {
    /**
     * Called on the reader's thread after a live frame's events have been delivered. Replayed frames have no such time.
     *
     * @param lastSequence of the frame's last event.
     * @param commitTimeNs the leader's clock when it produced the frame from the committed log, in ns since 1970.
     */
    void onLiveFrame(long lastSequence, long commitTimeNs);
}
