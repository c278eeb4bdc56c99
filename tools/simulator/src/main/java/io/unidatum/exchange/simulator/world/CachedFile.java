package io.unidatum.exchange.simulator.world;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Remembers what a file held before each change that has not been flushed, so that a power cut can undo it. */
final class CachedFile implements AutoCloseable {
    private static final int SECTOR = 512;

    /**
     * The number of bytes saved from the start of a mapped file, which covers all that a short run uses. They are
     * copied in advance because writes to mapped memory cannot be intercepted.
     */
    private static final int MAPPED_BYTES = 64 * 1024;

    private static final int TRUNCATED_BYTES = 1024 * 1024;

    private final FileChannel channel;
    private final List<Change> changes = new ArrayList<>();
    private long changeCount;
    private boolean isMapped;

    CachedFile(final Path path) throws IOException {
        channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    void beforeWrite(final long position, final int length) throws IOException {
        remember(position, length, false);
    }

    void beforeTruncation(final long length) throws IOException {
        remember(length, TRUNCATED_BYTES, true);
    }

    void onMapped() throws IOException {
        isMapped = true;
        beforeWrite(0, MAPPED_BYTES);
    }

    /**
     * Starts a flush and returns the number of changes that it covers, to be passed to {@link #endFlush}. Writes made
     * during the flush are not covered.
     */
    long beginFlush() throws IOException {
        final long covered = changeCount;
        if (isMapped) {
            beforeWrite(0, MAPPED_BYTES);
        }
        return covered;
    }

    void endFlush(final long covered) {
        changes.removeIf(change -> change.number() < covered);
    }

    /**
     * Simulates a power cut by undoing the unflushed changes after a random point. To simulate torn writes, it
     * sometimes undoes them in only a random subset of the sectors.
     */
    void losePower(final SplittableRandom random) throws IOException {
        final int kept = random.nextBoolean() ? 0 : random.nextInt(changes.size() + 1);
        final boolean isTorn = random.nextBoolean() && changes.stream().noneMatch(Change::isTruncation);
        final long lostSectors = isTorn ? random.nextLong() : -1L;
        for (int i = changes.size() - 1; i >= kept; i--) {
            undo(changes.get(i), lostSectors);
        }
        changes.clear();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private void remember(final long position, final int length, final boolean isTruncation) throws IOException {
        final ByteBuffer before = ByteBuffer.allocate(length);
        channel.read(before, position);
        changes.add(new Change(changeCount++, position, before.flip(), channel.size(), isTruncation));
    }

    /**
     * Undoes a change in the lost sectors. Sector {@code n} is lost if bit {@code n % 64} of {@code lostSectors} is
     * set.
     */
    private void undo(final Change change, final long lostSectors) throws IOException {
        final ByteBuffer before = change.before();
        int offset = 0;
        while (offset < before.limit()) {
            final long position = change.position() + offset;
            final int length = (int) Math.min(SECTOR - position % SECTOR, before.limit() - offset);
            if ((lostSectors >>> (position / SECTOR) & 1) != 0) {
                channel.write(before.slice(offset, length), position);
            }
            offset += length;
        }
        channel.truncate(change.fileLength());
        if (channel.size() < change.fileLength()) {
            channel.write(ByteBuffer.allocate(1), change.fileLength() - 1);
        }
    }

    private record Change(long number, long position, ByteBuffer before, long fileLength, boolean isTruncation) {}
}
