package io.unidatum.exchange.node.standby;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.NodeStartException;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.membership.RestoreMark;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.IoUtil;

/**
 * A standby's data folder. A marker file records the committed position of the copied log, the last sequence up to that
 * position, and when the copy was last up to date. A marker from before 0.3.0 has only the position. Thread safe.
 */
final class StandbyFolder {
    private static final int FORCE_ALL = 2;
    private static final int MARKER_LENGTH = 3 * Long.BYTES;

    private final Path clusterDir;
    private final Path marker;
    private long committed;
    private long lastSequence;
    private long completeNs;
    private boolean isLagKnown;

    /**
     * Opens the folder. An empty folder is marked as belonging to a standby.
     *
     * @throws NodeStartException if the folder holds a node's data.
     */
    StandbyFolder(final ExchangeNodeContext ctx) throws IOException {
        clusterDir = ctx.clusterDir();
        marker = ctx.dataDir.resolve(TakeOver.STANDBY_FILE);
        if (!Files.exists(marker)) {
            if (Files.exists(clusterDir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
                throw new NodeStartException(
                        ctx.dataDir + " has a node's data, but a standby begins with an empty folder: move it away",
                        null);
            }
            DurableFiles.replace(marker, new byte[Long.BYTES]);
        }
        readMarker();
        if (!hasCopy()) {
            for (final Path folder : List.of(ctx.archiveDir(), clusterDir)) {
                IoUtil.delete(folder.toFile(), false);
                Files.createDirectories(folder);
            }
        }
    }

    Path clusterDir() {
        return clusterDir;
    }

    /** Whether the first copy is complete, so that a node could start here. */
    synchronized boolean hasCopy() {
        return committed > 0;
    }

    /** The position up to which the log is known to be both committed and copied. */
    synchronized long committed() {
        return committed;
    }

    /** Returns a lower bound on the sequence of the last event in the copy. */
    synchronized long lastSequence() {
        return lastSequence;
    }

    /** Records that the copy has reached a position and sequence that cover all commits up to the given time. */
    synchronized void complete(final long position, final long sequence, final long momentNs) throws IOException {
        final long newestNs = momentNs - completeNs > 0 ? momentNs : completeNs;
        final ByteBuffer content = ByteBuffer.allocate(MARKER_LENGTH)
                .putLong(Math.max(committed, position))
                .putLong(sequence)
                .putLong(System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - newestNs));
        try (FileChannel channel = FileChannel.open(marker, StandardOpenOption.WRITE)) {
            channel.write(content.flip());
            // Flush only the first write. A stale position is harmless after a power cut, but a missing one would cause
            // the whole copy to be discarded.
            if (!hasCopy()) {
                channel.force(false);
            }
        }
        committed = Math.max(committed, position);
        lastSequence = sequence;
        completeNs = newestNs;
        isLagKnown = true;
        notifyAll();
    }

    /**
     * Discards the recorded progress if the log ends before the marker's position. This can happen if a power cut loses
     * unflushed data.
     */
    synchronized void compareWithLog(final long endPosition) {
        if (endPosition < committed) {
            forgetLag();
        }
    }

    /** Blocks until the copy contains everything that was committed at the given time. */
    synchronized void awaitComplete(final long momentNs) throws InterruptedException {
        while (momentNs - completeNs > 0) {
            wait();
        }
    }

    synchronized boolean isLagKnown() {
        return isLagKnown;
    }

    /**
     * The time since the copy was last known to be up to date. An unknown lag counts from 1970, so that no
     * alert mistakes it for a small one.
     */
    synchronized long lagMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - completeNs);
    }

    synchronized SnapshotList snapshots() {
        return SnapshotList.read(clusterDir);
    }

    /** The newest term in the copy. */
    synchronized RecordingLog.Entry lastTerm() {
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), false)) {
            return log.findLastTerm();
        }
    }

    /** Appends terms or snapshots to the recording log and flushes it. */
    synchronized void enter(final Consumer<RecordingLog> entries) {
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), false)) {
            entries.accept(log);
            log.force(FORCE_ALL);
        }
    }

    /** Converts this to a node's folder. An incomplete copy is deleted, so that the node copies from its peers. */
    synchronized void release(final TakeOver takeOver, final Path archiveDir, final boolean isComplete)
            throws IOException {
        if (!hasCopy()) {
            IoUtil.delete(archiveDir.toFile(), false);
            IoUtil.delete(clusterDir.toFile(), false);
        }
        RestoreMark.write(marker.getParent(), takeOver.logPosition(), isComplete);
        takeOver.write(marker.getParent());
        Files.delete(marker);
        DurableFiles.flush(marker.getParent());
    }

    private void readMarker() throws IOException {
        final ByteBuffer content = ByteBuffer.wrap(Arrays.copyOf(Files.readAllBytes(marker), MARKER_LENGTH));
        if (Files.size(marker) < Long.BYTES) {
            throw new IOException("the file " + marker + " is damaged: start the standby with an empty folder");
        }
        committed = content.getLong();
        lastSequence = content.getLong();
        final long completeMs = content.getLong();
        final long agoMs = System.currentTimeMillis() - completeMs;
        if (hasCopy() && completeMs > 0 && agoMs >= 0) {
            completeNs = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(agoMs);
            isLagKnown = true;
        } else {
            forgetLag();
        }
    }

    private void forgetLag() {
        completeNs = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        lastSequence = 0;
        isLagKnown = false;
    }
}
