package io.aeron.cluster;

import io.aeron.Aeron;

/**
 * Keeps the terms in the recording log consistent with the log. Terms are recorded before anything is committed in
 * them, so they can be lost in a later election like any other uncommitted entry.
 */
final class RecordedTerms {
    private RecordedTerms() {}

    /** Returns the term by which this member's log is compared with others, or the default if none is recorded. */
    static long lastTermId(final ConsensusModule.Context ctx, final long defaultTermId) {
        final RecordingLog.Entry last = ctx.recordingLog().findLastTerm();
        return last == null ? defaultTermId : last.leadershipTermId;
    }

    /** Removes the terms that start beyond a position. The first entry stays, because it names the recording. */
    static void removeBeyond(final ConsensusModule.Context ctx, final long logPosition) {
        final RecordingLog log = ctx.recordingLog();
        RecordingLog.Entry last = log.findLastTerm();
        while (last != null && last.termBaseLogPosition > logPosition && !log.isUnknown(last.leadershipTermId - 1)) {
            log.removeEntry(last.leadershipTermId, last.entryIndex);
            log.force(ctx.fileSyncLevel());
            last = log.findLastTerm();
        }
    }

    /**
     * Ends the last term where a later one is about to start. Aeron takes the base of a new term from the recorded end
     * of the last one, which is out of date if the log has been truncated or extended under another leader since.
     */
    static void endLastTermBefore(
            final ConsensusModule.Context ctx, final long nextTermId, final long nextTermBaseLogPosition) {
        final RecordingLog.Entry last = ctx.recordingLog().findLastTerm();
        if (last != null && last.leadershipTermId < nextTermId && nextTermBaseLogPosition != Aeron.NULL_VALUE) {
            ctx.recordingLog().commitLogPosition(last.leadershipTermId, nextTermBaseLogPosition);
        }
    }
}
