package io.unidatum.exchange.node.archive;

import io.aeron.logbuffer.FrameDescriptor;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records how far this node has executed the Raft log, and how much of it the node has reported to a leader. Aeron does
 * neither before its own archive has written the entries, so a log that ends earlier is damaged.
 *
 * <p>The file is mapped, and each position shares one 64-bit word with its checksum. An update is therefore a single
 * store, which survives a killed process and cannot tear. A power cut leaves the positions of the last flush, which are
 * still lower bounds. Each position has one writing thread at a time; any thread may read. The mapping is left to the
 * garbage collector, so that a component that ends late cannot write to unmapped memory.
 */
public final class PositionFile {
    public static final String NAME = "positions.dat";

    private static final int LENGTH = 512;
    private static final int EXECUTED_OFFSET = 0;
    private static final int EXECUTED_TERM_OFFSET = 8;
    private static final int EVENTS_OFFSET = 16;
    private static final int REPORTED_OFFSET = 128;
    private static final int DIVERGED_OFFSET = 256;
    private static final int CHECKSUM_BITS = 16;
    /** A seed that prevents an all-zero or all-one word from passing the checksum. */
    private static final long CHECKSUM_SEED = 0x5a3c;

    private final MappedByteBuffer mapped;
    private final UnsafeBuffer buffer;

    private PositionFile(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH);
        }
        buffer = new UnsafeBuffer(mapped);
    }

    /** Creates or replaces the file, with all positions at 0. */
    public static PositionFile create(final Path clusterDir) throws IOException {
        final UnsafeBuffer content = new UnsafeBuffer(new byte[LENGTH]);
        content.putLong(EXECUTED_OFFSET, encode(0));
        content.putLong(EXECUTED_TERM_OFFSET, encode(0));
        content.putLong(REPORTED_OFFSET, encode(0));
        content.putLong(DIVERGED_OFFSET, encode(0));
        DurableFiles.replace(clusterDir.resolve(NAME), content.byteArray());
        return new PositionFile(clusterDir.resolve(NAME));
    }

    /** Opens the file; empty if it is missing or damaged. */
    public static Optional<PositionFile> open(final Path clusterDir) throws IOException {
        final Path file = clusterDir.resolve(NAME);
        if (!Files.exists(file) || Files.size(file) != LENGTH) {
            return Optional.empty();
        }
        return Optional.of(new PositionFile(file)).filter(PositionFile::isIntact);
    }

    /** The end of the last entry that this node has executed, in this run or an earlier one. */
    public long executed() {
        return get(EXECUTED_OFFSET);
    }

    /** The latest term in which this node has executed an entry, or 0. */
    public long executedTerm() {
        return get(EXECUTED_TERM_OFFSET) / FrameDescriptor.FRAME_ALIGNMENT;
    }

    /** A position after which no entry that this node has executed has produced an event. */
    public long eventsEnd() {
        return isValid(EVENTS_OFFSET) ? get(EVENTS_OFFSET) : executed();
    }

    /** Whether the entry that ends at a position has been executed before. */
    public boolean hasExecuted(final long position) {
        return position <= executed();
    }

    /** The minimum end position of an undamaged log. */
    public long minLogEnd() {
        return Math.max(executed(), get(REPORTED_OFFSET));
    }

    /** Whether an entry produced different events when it was executed again. */
    public boolean hasDiverged() {
        return get(DIVERGED_OFFSET) > 0;
    }

    /** Called by the service after it has executed an entry, and before it responds. */
    public void onExecuted(final long position) {
        if (position > executed()) {
            put(EXECUTED_OFFSET, position);
        }
    }

    /** Called by the service after {@link #onExecuted}, if the entry has produced events. */
    public void onEvents() {
        put(EVENTS_OFFSET, executed());
    }

    /** Called by the service at the first entry of a term. The term is scaled so that it is stored like a position. */
    public void onTermExecuted(final long term) {
        if (term > executedTerm()) {
            put(EXECUTED_TERM_OFFSET, term * FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    /** Called by the service if an entry does not produce the events that it produced before. */
    public void onDiverged(final long position) {
        put(DIVERGED_OFFSET, position);
        flush();
    }

    /** Called by the consensus module before it reports its append position to a leader. */
    public void onReported(final long position) {
        final long previous = get(REPORTED_OFFSET);
        if (position != previous) {
            put(REPORTED_OFFSET, position);
        }
        if (position < previous) {
            // Flush a lowered position immediately. Otherwise a power cut could restore the old one, which is past the
            // log's end.
            flush();
        }
    }

    /**
     * Called by the consensus module before it truncates the log.
     *
     * @throws AgentTerminationException if executed entries would be lost.
     */
    public void beforeTruncation(final long position) {
        if (!mayTruncate(position)) {
            throw new AgentTerminationException(new ExecutedHistoryException("the leader's Raft log differs from"
                    + " position " + position + " on, but this node has executed its own up to " + executed()
                    + ". Keep its data folder, which may hold the only copy of acknowledged commands, and see"
                    + " 'exchange manual operations'"));
        }
        onReported(Math.min(position, get(REPORTED_OFFSET)));
    }

    /** Blocks until the positions are on disk. */
    public void flush() {
        mapped.force();
    }

    private boolean mayTruncate(final long position) {
        return position >= executed();
    }

    private boolean isIntact() {
        return isValid(EXECUTED_OFFSET)
                && isValid(EXECUTED_TERM_OFFSET)
                && isValid(REPORTED_OFFSET)
                && isValid(DIVERGED_OFFSET);
    }

    private boolean isValid(final int offset) {
        return buffer.getLong(offset) == encode(get(offset));
    }

    private long get(final int offset) {
        return (buffer.getLongVolatile(offset) >>> CHECKSUM_BITS) * FrameDescriptor.FRAME_ALIGNMENT;
    }

    private void put(final int offset, final long position) {
        buffer.putLongRelease(offset, encode(position));
    }

    /** Positions are multiples of the frame alignment, so 48 bits suffice for 8 PiB of log. */
    private static long encode(final long position) {
        final long units = position / FrameDescriptor.FRAME_ALIGNMENT;
        final long checksum = CHECKSUM_SEED ^ units ^ (units >>> CHECKSUM_BITS) ^ (units >>> 2 * CHECKSUM_BITS);
        return (units << CHECKSUM_BITS) | (checksum & 0xffff);
    }
}
