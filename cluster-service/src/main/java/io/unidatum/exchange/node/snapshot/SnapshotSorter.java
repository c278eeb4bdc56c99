package io.unidatum.exchange.node.snapshot;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.unidatum.exchange.engine.SnapshotSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.zip.CRC32C;

/**
 * A stable external merge sort for the messages of a snapshot. All chunks but the last go to a temporary file, so its
 * memory does not grow with the state, and a small state needs no file. Confined to one thread.
 */
final class SnapshotSorter implements AutoCloseable {
    private static final int MERGE_CHUNKS = 4;
    private static final int MIN_READ_LENGTH = 1024;

    private final List<KeyedMessage> flyweights = new ArrayList<>();
    private final List<SortedRun.Extent> extents = new ArrayList<>();
    private final ByteBuffer sorted;
    private final Path path;
    private FileChannel file;
    private long fileLength;

    SnapshotSorter(final Path path, final int chunkLength) {
        this.path = path;
        sorted = ByteBuffer.allocate(chunkLength).flip();
    }

    /** Adds the messages of a chunk, which can be reused afterwards. */
    void add(final ByteBuffer chunk) throws IOException {
        if (sorted.hasRemaining()) {
            spill();
        }
        int count = 0;
        while (chunk.hasRemaining()) {
            if (count == flyweights.size()) {
                flyweights.add(new KeyedMessage());
            }
            flyweights.get(count++).read(chunk);
        }
        final List<KeyedMessage> messages = new ArrayList<>(flyweights.subList(0, count));
        messages.sort((a, b) -> a.key.compareTo(b.key));
        sorted.clear();
        messages.forEach(message -> message.copy(chunk, sorted));
        sorted.flip();
    }

    /** Passes all messages to the sink in order. */
    void merge(final SnapshotSink sink) throws IOException {
        final PriorityQueue<SortedRun> runs = new PriorityQueue<>();
        final int readLength =
                Math.max(MIN_READ_LENGTH, MERGE_CHUNKS * sorted.capacity() / Math.max(MERGE_CHUNKS, extents.size()));
        for (final SortedRun.Extent extent : extents) {
            open(new SortedRun(ByteBuffer.allocate(readLength).flip(), file, extent), runs);
        }
        open(new SortedRun(sorted, file, new SortedRun.Extent(fileLength, fileLength, 0)), runs);

        SortedRun run = runs.poll();
        while (run != null) {
            run.emit(sink);
            if (!run.next()) {
                run = runs.poll();
            } else if (!runs.isEmpty() && run.compareTo(runs.peek()) > 0) {
                runs.add(run);
                run = runs.poll();
            }
        }
    }

    /** Frees one chunk of the temporary file after the merge, and returns whether any is left. */
    boolean shrink() throws IOException {
        if (fileLength > 0) {
            fileLength = Math.max(0, fileLength - sorted.capacity());
            file.truncate(fileLength);
        }
        return fileLength > 0;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private static void open(final SortedRun run, final PriorityQueue<SortedRun> runs) throws IOException {
        if (run.next()) {
            runs.add(run);
        }
    }

    private void spill() throws IOException {
        if (file == null) {
            // On Unix this unlinks the file at once, so not even a killed node leaves it behind.
            file = FileChannel.open(path, CREATE, TRUNCATE_EXISTING, READ, WRITE, DELETE_ON_CLOSE);
        }
        final CRC32C checksum = new CRC32C();
        checksum.update(sorted.array(), 0, sorted.limit());
        extents.add(new SortedRun.Extent(fileLength, fileLength + sorted.limit(), checksum.getValue()));
        while (sorted.hasRemaining()) {
            fileLength += file.write(sorted, fileLength);
        }
    }
}
