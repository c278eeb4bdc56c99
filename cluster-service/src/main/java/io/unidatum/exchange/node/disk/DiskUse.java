package io.unidatum.exchange.node.disk;

import io.unidatum.exchange.node.archive.RecordingExtent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Measures the disk usage of a node's files. Segment files are created sparse at full length, so only the written part
 * of a recording's last segment is counted.
 */
final class DiskUse {
    private final List<Path> folders;

    DiskUse(final List<Path> folders) {
        this.folders = folders;
    }

    /**
     * Returns the disk usage in bytes.
     *
     * @param ends the end position of each recording, by recording id. Other files count at their full length.
     */
    long bytes(final Map<Long, Long> ends) {
        long sum = 0;
        for (final Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                sum += files.mapToLong(file -> bytes(file, ends)).sum();
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
        return sum;
    }

    private static long bytes(final Path file, final Map<Long, Long> ends) {
        final long length;
        try {
            length = Files.isRegularFile(file) ? Files.size(file) : 0;
        } catch (final NoSuchFileException ex) {
            return 0;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        final Matcher matcher =
                RecordingExtent.FILE_NAME.matcher(file.getFileName().toString());
        if (!matcher.matches()) {
            return length;
        }
        final Long end = ends.get(Long.parseLong(matcher.group(1)));
        final long base = Long.parseLong(matcher.group(2));
        return end == null ? length : Math.max(0, Math.min(length, end - base));
    }
}
