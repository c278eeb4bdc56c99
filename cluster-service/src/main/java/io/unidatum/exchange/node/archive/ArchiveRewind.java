package io.unidatum.exchange.node.archive;

import java.nio.file.Path;

/** Shortens recordings in the catalog of a stopped archive. Unlike a truncation, this needs no segment files. */
public final class ArchiveRewind {
    /** The name of the only file that is needed. */
    public static final String CATALOG = CatalogFile.NAME;

    private ArchiveRewind() {}

    /** Ends the journal and the log before their last segments, so that extending them writes only new files. */
    public static void dropLastSegments(final Path archiveDir, final long logRecordingId) {
        try (CatalogFile catalog = new CatalogFile(archiveDir)) {
            for (final RecordingExtent recording : catalog.recordings()) {
                final boolean grows = recording.isJournal() || recording.recordingId() == logRecordingId;
                if (grows && recording.stopPosition() > recording.startPosition()) {
                    final long lastSegment = recording.segmentBase(recording.stopPosition() - 1);
                    catalog.stop(recording, Math.max(recording.startPosition(), lastSegment));
                }
            }
        }
    }
}
