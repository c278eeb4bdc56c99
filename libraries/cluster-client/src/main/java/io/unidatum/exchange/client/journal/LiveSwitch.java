package io.unidatum.exchange.client.journal;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether a reader can rely on the leader's live frames, or needs replays. The decision affects only delay and
 * cost: every frame passes through {@link JournalMerge}, so a wrong one neither loses nor repeats an event.
 * Single-threaded.
 */
final class LiveSwitch {
    /** How long replays continue beside the live frames, so that a reader at its limit does not switch constantly. */
    static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** An idle leader announces the journal's end every second, so this allows for one late announcement. */
    static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(2_500);

    /** How long the live frames may take to deliver something that an archive is known to have. */
    static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private boolean isInStep;
    private long inStepSinceNs;
    private long heardNs;
    private boolean isBehind;
    private long behindAt;
    private long behindSinceNs;

    /** Records that a live message has reached or confirmed the reader's position. */
    void onInStep(final long nowNs) {
        if (!isInStep) {
            isInStep = true;
            inStepSinceNs = nowNs;
        }
        heardNs = nowNs;
    }

    /** Records that a live message lies beyond frames that the reader lacks. */
    void onGap() {
        isInStep = false;
    }

    /**
     * Returns whether the live frames suffice. Call this in every duty cycle, after polling them.
     *
     * @param delivered the position up to which the reader has read.
     * @param recorded the highest position that an archive has reported.
     */
    boolean isLive(final long delivered, final long recorded, final long nowNs) {
        if (!isBehind || delivered != behindAt) {
            behindAt = delivered;
            behindSinceNs = nowNs;
        }
        isBehind = recorded > delivered;
        if (nowNs - heardNs > SILENCE_NS || isBehind && nowNs - behindSinceNs > STALL_NS) {
            isInStep = false;
        }
        return isInStep && nowNs - inStepSinceNs >= SETTLE_NS;
    }
}
