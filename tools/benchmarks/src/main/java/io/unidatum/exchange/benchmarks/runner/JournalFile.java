package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.engine.JournalSink;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * Records the journal that a build's state machine writes for a flow. Each frame follows its length, a big-endian int.
 * Every build reads the frames of earlier builds, so the runner can compare such files. Not thread safe.
 */
public final class JournalFile implements JournalSink, AutoCloseable {
    static final String SUFFIX = ".journal";
    static final int BUFFER_LENGTH = 1 << 16;

    private final DataOutputStream out;

    /** Creates the file of a flow, whose path it extends by a suffix. */
    public JournalFile(final Path flow) throws IOException {
        final Path file = flow.resolveSibling(flow.getFileName() + SUFFIX);
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_LENGTH));
    }

    /** Returns all such files in and below a folder, sorted by name. */
    static List<Path> list(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
        }
    }

    static void deleteAll(final Path folder) throws IOException {
        for (final Path file : list(folder)) {
            Files.delete(file);
        }
    }

    @Override
    public void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        append(buffer, offset, length);
    }

    /** Appends a frame. */
    public void append(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] frame = new byte[length];
        buffer.getBytes(offset, frame);
        try {
            out.writeInt(length);
            out.write(frame);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
