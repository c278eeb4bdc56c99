package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps a second process from using a file. The lock ends with the process, and needs no clean-up after a crash. */
public final class ExclusiveFile implements AutoCloseable {
    private final FileChannel channel;

    private ExclusiveFile(final FileChannel channel) {
        this.channel = channel;
    }

    /** Says that another process has the lock. */
    public static final class InUseException extends IOException {
        private static final long serialVersionUID = 1L;

        private InUseException(final String message) {
            super(message);
        }
    }

    /**
     * Locks a file beside the given one, so that the given one can still be replaced by a rename.
     *
     * @param user the kind of process, for the error message.
     * @throws InUseException if another process has the lock.
     */
    public static ExclusiveFile lock(final Path file, final String user) throws IOException {
        final FileChannel channel = FileChannel.open(
                file.resolveSibling(file.getFileName() + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!tryLock(channel)) {
                throw new InUseException("another " + user + " uses the file " + file);
            }
        } catch (final IOException ex) {
            channel.close();
            throw ex;
        }
        return new ExclusiveFile(channel);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static boolean tryLock(final FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (final OverlappingFileLockException ex) {
            return false;
        }
    }
}
