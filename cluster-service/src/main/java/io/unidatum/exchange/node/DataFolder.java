package io.unidatum.exchange.node;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.cluster.service.ClusterMarkFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An exclusive lock on a node's data folder, held until this object is closed.
 *
 * <p>Aeron guards its folders with mark files that a live process updates every second, and refuses to start if one was
 * updated in the last 10 s. That would delay the restart of a killed node. A file lock gives the same protection
 * without the delay, because the operating system releases it when the process dies. The lock holder knows that any
 * mark file is stale, and deletes it. This is safe because a member's vote is stored in the consensus module's
 * node-state file, not in its mark file.
 */
public final class DataFolder implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DataFolder.class);

    private final Path lockFile;
    private final FileChannel channel;
    private final FileLock lock;

    private DataFolder(final Path lockFile, final FileChannel channel, final FileLock lock) {
        this.lockFile = lockFile;
        this.channel = channel;
        this.lock = lock;
    }

    /**
     * Creates the folder if necessary, locks it and deletes stale mark files.
     *
     * @throws NodeStartException if the folder is not writable or is already locked.
     */
    public static DataFolder lock(final ExchangeNodeContext ctx) {
        FileChannel channel = null;
        try {
            Files.createDirectories(ctx.archiveDir());
            Files.createDirectories(ctx.clusterDir());
            channel = FileChannel.open(ctx.lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            final FileLock lock = channel.tryLock();
            if (lock == null) {
                throw new OverlappingFileLockException();
            }
            final DataFolder folder = new DataFolder(ctx.lockFile(), channel, lock);
            folder.deleteStaleMarkFiles(ctx);
            return folder;
        } catch (final OverlappingFileLockException ex) {
            CloseHelper.quietClose(channel);
            throw new NodeStartException(
                    "another node is running on the data folder " + ctx.dataDir
                            + ": stop it, or set another data folder",
                    ex);
        } catch (final IOException ex) {
            CloseHelper.quietClose(channel);
            throw new NodeStartException(
                    "the data folder " + ctx.dataDir + " cannot be written (" + ex
                            + "): make it writable, or set another data folder",
                    ex);
        }
    }

    @Override
    public void close() {
        try {
            lock.release();
            channel.close();
        } catch (final IOException ex) {
            LOGGER.warn("the lock file {} could not be closed", lockFile, ex);
        }
    }

    private void deleteStaleMarkFiles(final ExchangeNodeContext ctx) throws IOException {
        final List<Path> markFiles = List.of(
                ctx.archiveDir().resolve(ArchiveMarkFile.FILENAME),
                ctx.clusterDir().resolve(ClusterMarkFile.FILENAME),
                ctx.clusterDir().resolve(ClusterMarkFile.markFilenameForService(0)));
        for (final Path markFile : markFiles) {
            Files.deleteIfExists(markFile);
        }
    }
}
