package io.unidatum.exchange.node.disk;

import io.unidatum.exchange.node.archive.RecordedFrames;
import io.unidatum.exchange.node.archive.RecordingExtent;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies all recordings incrementally, and repeats the pass after a pause (a day by default). Start-up checks only
 * the files it needs, so damage elsewhere could otherwise go unnoticed until the peers' copies are gone. Not thread
 * safe.
 */
public final class Scrubber {
    private static final Logger LOGGER = LoggerFactory.getLogger(Scrubber.class);
    private static final long BYTES_PER_ROUND = 16L * 1024 * 1024;

    private final Path archiveDir;
    private final long pauseNs;
    private final RecordedFrames frames;
    private long nextPassNs = System.nanoTime();
    private long recordingId;
    private long position;
    private long suspect = -1;
    private Path damaged;

    public Scrubber(final Path archiveDir, final long pauseNs) {
        this.archiveDir = archiveDir;
        this.pauseNs = pauseNs;
        frames = new RecordedFrames(archiveDir);
    }

    /** The file that was found damaged; null if there is none. */
    public Path damaged() {
        return damaged;
    }

    /**
     * Verifies the next part. The scan stays at a damaged file until that file is trimmed or intact again.
     *
     * @param recordings the recordings in ascending order of id.
     * @param ends returns the recorded position of a recording.
     */
    public void step(final List<RecordingExtent> recordings, final ToLongFunction<RecordingExtent> ends) {
        if (System.nanoTime() - nextPassNs < 0) {
            return;
        }
        long left = BYTES_PER_ROUND;
        for (final RecordingExtent recording : recordings) {
            if (recording.recordingId() < recordingId) {
                continue;
            }
            if (recording.recordingId() > recordingId) {
                recordingId = recording.recordingId();
                position = 0;
            }
            final long end = ends.applyAsLong(recording);
            position = Math.max(position, recording.startPosition());
            while (position < end) {
                // Advance by whole terms, because a term starts at a frame boundary even after a truncation.
                final long to = Math.min(end, position - position % recording.termLength() + recording.termLength());
                if (left <= 0 || !isWhole(recording, to)) {
                    return;
                }
                left -= to - position;
                position = to;
            }
        }
        recordingId = 0;
        position = 0;
        damaged = null;
        nextPassNs = System.nanoTime() + pauseNs;
    }

    private boolean isWhole(final RecordingExtent recording, final long to) {
        final long whole = frames.intactUpTo(recording, position, to);
        if (whole >= to) {
            suspect = -1;
            damaged = null;
            return true;
        }
        // An election may have truncated the log during the read, so report only a repeated failure.
        if (whole == suspect && damaged == null) {
            damaged = recording.file(archiveDir, whole);
            LOGGER.error("a file is damaged: file={} position={}", damaged, whole);
        }
        suspect = whole;
        return false;
    }
}
