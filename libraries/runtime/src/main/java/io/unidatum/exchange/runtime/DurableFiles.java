package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** File operations that survive a power failure. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Writes a whole string as UTF-8, continuing after partial writes. Does not sync the channel. */
    public static void write(final FileChannel channel, final String text) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Atomically and durably creates or replaces a file, creating parent directories if necessary. */
    public static void replace(final Path file, final byte[] content) throws IOException {
        final Path next = file.toAbsolutePath().resolveSibling(file.getFileName() + ".new");
        Files.createDirectories(next.getParent());
        Files.write(next, content);
        flush(next);
        move(next, file);
    }

    /** Like {@link #replace}, for a file that only its owner may read, even while it is being written. */
    public static void replaceSecret(final Path file, final String text) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        createDirectories(directory);
        final Path next = Files.createTempFile(
                directory,
                "secret",
                ".tmp",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            Files.writeString(next, text);
            flush(next);
            move(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private static void createDirectories(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectories(directory.getParent());
            Files.createDirectories(directory);
            flush(directory.getParent());
        }
    }

    /** Atomically renames a synced file within its directory, replacing any existing file, and syncs the directory. */
    public static void move(final Path from, final Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        flush(to.toAbsolutePath().getParent());
    }

    /** Syncs files or directories. A create, rename or delete is durable only once its directory is synced. */
    public static void flush(final Path... paths) throws IOException {
        for (final Path path : paths) {
            try (FileChannel channel = FileChannel.open(path)) {
                channel.force(true);
            }
        }
    }
}
