package io.unidatum.exchange.node.snapshot;

import io.aeron.cluster.service.BackgroundSnapshotTracker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;

/**
 * Pairs the consensus module's part of a snapshot with the service's part, and keeps snapshot statistics. Thread safe.
 */
public final class SnapshotTracker extends BackgroundSnapshotTracker {
    private BackgroundSnapshot current;
    private long beginNs;
    private long pauseNs;
    private long longestPauseNs;
    private long recorded;
    private long entered;
    private long enteredNs = System.nanoTime();
    private long logPosition;
    private long sequence;
    private long journalPosition;
    private long stateHash;
    private int encodingVersion;

    @Override
    public synchronized void onSnapshotBegin(final long timeNs) {
        beginNs = System.nanoTime();
    }

    @Override
    public synchronized CompletableFuture<Recordings> onSnapshotCopied(
            final long position, final List<DirectBuffer> moduleState) {
        endPause();
        return current != null && current.logPosition() == position
                ? current.addModuleState(moduleState)
                : CompletableFuture.failedFuture(new IllegalStateException("the snapshot has already failed"));
    }

    @Override
    public synchronized void onSnapshotEntered() {
        entered++;
        enteredNs = System.nanoTime();
    }

    /** Records the end of a snapshot. Called only for a service that writes its snapshots synchronously. */
    @Override
    public synchronized void onSnapshotEnd(final long timeNs) {
        endPause();
        onSnapshotEntered();
    }

    /** Notes the snapshot that the node has started from, so that a restart does not hide it from comparison. */
    public synchronized void onLoaded(
            final long position, final long lastSequence, final long journalEnd, final long hash, final int version) {
        logPosition = position;
        sequence = lastSequence;
        journalPosition = journalEnd;
        stateHash = hash;
        encodingVersion = version;
    }

    public synchronized SnapshotFacts facts() {
        final boolean inProgress = current != null || recorded > entered;
        return new SnapshotFacts(
                entered,
                enteredNs,
                pauseNs,
                longestPauseNs,
                inProgress,
                logPosition,
                sequence,
                journalPosition,
                stateHash,
                encodingVersion);
    }

    synchronized void onStarted(final BackgroundSnapshot snapshot) {
        current = snapshot;
    }

    synchronized void onRecorded(
            final long position, final long lastSequence, final long journalEnd, final long hash, final int version) {
        recorded++;
        onLoaded(position, lastSequence, journalEnd, hash, version);
    }

    synchronized void onStopped() {
        current = null;
    }

    private void endPause() {
        pauseNs = System.nanoTime() - beginNs;
        longestPauseNs = Math.max(longestPauseNs, pauseNs);
    }
}
