package io.unidatum.exchange.node.standby;

import io.aeron.archive.client.AeronArchive;
import io.unidatum.exchange.node.archive.CopyArchive;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.disk.Scrubber;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/**
 * Reads a standby's recordings once a day, as a node does, so that damage is found while the first site still has a
 * good copy. Confined to one thread, except for {@link #damaged()}.
 */
final class FileCheck implements AutoCloseable {
    private final CopyArchive archive;
    private final Scrubber scrubber;
    private RecordingCopy client;
    private volatile Path damaged;

    FileCheck(final CopyArchive archive, final Path archiveDir, final long pauseNs) {
        this.archive = archive;
        scrubber = new Scrubber(archiveDir, pauseNs);
    }

    /** Returns the damaged file, or null if none was found. */
    Path damaged() {
        return damaged;
    }

    /** Reads the next part, if a pass is due. */
    void step() {
        if (client == null) {
            client = archive.client(() -> false);
        }
        try {
            final AeronArchive local = client.local();
            scrubber.step(RecordingCopy.list(local), each -> local.getMaxRecordedPosition(each.recordingId()));
            damaged = scrubber.damaged();
        } catch (final RuntimeException ex) {
            close();
            throw ex;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(client);
        client = null;
    }
}
