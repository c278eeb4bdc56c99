package io.unidatum.exchange.node.archive;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A private archive and media driver, used by backups and standbys to copy a cluster's data without being members. It
 * accepts no remote control requests.
 */
public final class CopyArchive implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(CopyArchive.class);

    private final MediaDriver driver;
    private final Archive archive;

    /** Starts the media driver and the archive. */
    public CopyArchive(
            final String aeronDirectoryName,
            final Path archiveDir,
            final String localHost,
            final int segmentLength,
            final int fileSyncLevel) {
        final String channel = "aeron:udp?endpoint=" + localHost + ":0";
        driver = MediaDriver.launch(new MediaDriver.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(aeronDirectoryName)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategies.ADAPTIVE.create())
                .termBufferSparseFile(true)
                .errorHandler(error -> LOGGER.warn("component=media-driver error={}", error.getMessage())));
        try {
            archive = Archive.launch(new Archive.Context()
                    .epochClock(ProcessClock.INSTANCE)
                    .aeronDirectoryName(aeronDirectoryName)
                    .archiveDir(archiveDir.toFile())
                    .threadingMode(ArchiveThreadingMode.SHARED)
                    .idleStrategySupplier(IdleStrategies.ADAPTIVE::create)
                    .controlChannelEnabled(false)
                    .archiveClientContext(new AeronArchive.Context().controlResponseChannel(channel))
                    .replicationChannel(channel)
                    .recordingEventsEnabled(false)
                    .segmentFileLength(segmentLength)
                    .fileSyncLevel(fileSyncLevel)
                    .catalogFileSyncLevel(fileSyncLevel)
                    .recordChecksum(new FrameChecksum())
                    .replayChecksum(new FrameChecksum())
                    .errorHandler(error -> LOGGER.warn("component=archive error={}", error.getMessage())));
        } catch (final RuntimeException ex) {
            driver.close();
            throw ex;
        }
    }

    /** Connects a client that copies recordings into this archive. The caller must close it. */
    public RecordingCopy client(final BooleanSupplier isCancelled) {
        return new RecordingCopy(driver.aeronDirectoryName(), isCancelled);
    }

    /** Whether the archive has terminated on its own, as it does after a long process pause. */
    public boolean hasEnded() {
        return archive.context().aeron().isClosed();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(archive, driver);
    }
}
