package io.unidatum.exchange.simulator.cluster;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks what a {@link Gateway} reads of the journal while it switches between live frames and replays: every frame of
 * the model exactly once, in order, and none before a node has executed its command. {@link HistoryChecker} proves that
 * executed commands are committed.
 */
final class FollowedJournal implements Gateway.JournalListener {
    private final SimulatedCluster cluster;
    private final List<Long> frameEnds = new ArrayList<>();
    private boolean isLive;

    FollowedJournal(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void onFrame(final long endPosition) {
        if (endPosition > cluster.checker.reference.journalEnd()) {
            cluster.checker.report("the gateway read a frame up to position " + endPosition + " before its commit");
        }
        frameEnds.add(endPosition);
        cluster.count(isLive ? "frames_while_live" : "frames_while_replaying");
    }

    @Override
    public void onStatus(final boolean isLiveNow, final String fault) {
        if (fault != null) {
            cluster.checker.report("the gateway's reader stopped: " + fault);
        }
        if (isLive && !isLiveNow) {
            cluster.count("switches_to_replay");
        }
        isLive = isLiveNow;
    }

    /** Whether the gateway has read the whole journal, and has returned to live frames. */
    boolean isCurrent() {
        return isLive
                && !frameEnds.isEmpty()
                && frameEnds.get(frameEnds.size() - 1) == cluster.checker.reference.journalEnd();
    }

    /** Compares the frames read so far with the beginning of the model's journal. */
    void check() {
        final List<Long> expected = new ArrayList<>();
        cluster.checker.reference.forEachFrame((frame, end) -> expected.add(end));
        if (frameEnds.size() > expected.size() || !frameEnds.equals(expected.subList(0, frameEnds.size()))) {
            cluster.checker.report("the gateway has lost or repeated a frame of the journal");
        }
    }
}
