package io.unidatum.exchange.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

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

    /** A file that was made, renamed or deleted is so for good only once its folder is flushed. */
    public static void flushFolders(final Path... folders) throws IOException {
        for (final Path folder : folders) {
            try (FileChannel channel = FileChannel.open(folder)) {
                channel.force(true);
            }
        }
    }
}
