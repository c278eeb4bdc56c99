package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** For files that must outlast a power cut. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Writes all of a text in UTF-8, which one write need not do. Does not flush it. */
    public static void write(final FileChannel channel, final String text) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Creates a file, with its folder, or replaces it. */
    public static void replace(final Path file, final byte[] content) throws IOException {
        final Path next = file.toAbsolutePath().resolveSibling(file.getFileName() + ".new");
        Files.createDirectories(next.getParent());
        Files.write(next, content);
        flush(next);
        move(next, file);
    }

    /** Gives a flushed file another name in its folder, in place of a file that has it. */
    public static void move(final Path from, final Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        flush(to.toAbsolutePath().getParent());
    }

    /** Flushes files or folders: a file that was made, renamed or deleted is so for good only with its folder. */
    public static void flush(final Path... paths) throws IOException {
        for (final Path path : paths) {
            try (FileChannel channel = FileChannel.open(path)) {
                channel.force(true);
            }
        }
    }
}
