package io.unidatum.exchange.cli.run;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Follows a growing file, like {@code tail -f}. Not thread safe. */
final class LogTail {
    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private final String prefix;
    private long position;
    private String partial = "";

    /** Starts at the current end of the file. Each returned line gets the prefix. */
    LogTail(final Path file, final String prefix) throws IOException {
        this.file = file;
        this.prefix = prefix;
        this.position = Files.size(file);
    }

    /** Returns up to {@code count} prefixed lines that precede the current position. */
    List<String> last(final int count) throws IOException {
        final long begin = Math.max(0, position - MAX_BYTES);
        final String[] all = read(begin, position).split("\n", -1);
        final List<String> lines = new ArrayList<>();
        // Any text after the last newline is a line that is still being written.
        partial = all[all.length - 1];
        for (int i = Math.max(begin == 0 ? 0 : 1, all.length - 1 - count); i < all.length - 1; i++) {
            lines.add(prefix + all[i]);
        }
        return lines;
    }

    /** The whole lines added since the last call, each with the prefix. */
    List<String> added() throws IOException {
        final long size = Files.size(file);
        if (size < position) {
            // The file was rotated.
            position = 0;
            partial = "";
        }
        final long end = Math.min(size, position + MAX_BYTES);
        final String[] all = (partial + read(position, end)).split("\n", -1);
        position = end;
        partial = all[all.length - 1];
        final List<String> lines = new ArrayList<>();
        for (int i = 0; i < all.length - 1; i++) {
            lines.add(prefix + all[i]);
        }
        return lines;
    }

    private String read(final long begin, final long end) throws IOException {
        final byte[] bytes = new byte[(int) (end - begin)];
        try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "r")) {
            access.seek(begin);
            access.readFully(bytes);
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
