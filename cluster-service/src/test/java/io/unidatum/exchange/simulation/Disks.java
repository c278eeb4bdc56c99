package io.unidatum.exchange.simulation;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;

/** Files are real. These stand-ins let a disk hang or fill, and note what a process leaves open when it is killed. */
public final class Disks {
    private static final long FLUSH_NS = 300_000;

    private Disks() {}

    @Replaces(FileStore.class)
    public static long getUsableSpace(final FileStore store) {
        return World.host().machine.freeBytes;
    }

    @Replaces(FileChannel.class)
    public static int write(final FileChannel file, final ByteBuffer bytes, final long position) throws IOException {
        final Scheduler scheduler = World.get().scheduler;
        if (World.host().machine.diskHangsUntilNs > scheduler.nowNs()) {
            scheduler.sleep(World.host().machine.diskHangsUntilNs - scheduler.nowNs());
        }
        if (World.host().machine.freeBytes == 0) {
            throw new IOException("No space left on device");
        }
        return file.write(bytes, position);
    }

    @Replaces(FileChannel.class)
    public static void force(final FileChannel file, final boolean withMetadata) {
        World.get().scheduler.sleep(FLUSH_NS);
    }

    @Replaces(FileChannel.class)
    public static FileChannel open(final Path path, final OpenOption... options) throws IOException {
        return noted(FileChannel.open(path, options));
    }

    @Replaces(FileChannel.class)
    public static FileChannel open(
            final Path path, final Set<? extends OpenOption> options, final FileAttribute<?>... attributes)
            throws IOException {
        return noted(FileChannel.open(path, options, attributes));
    }

    @Replaces(RandomAccessFile.class)
    public static FileChannel getChannel(final RandomAccessFile file) {
        return noted(file.getChannel());
    }

    @Replaces(FileChannel.class)
    public static MappedByteBuffer map(
            final FileChannel file, final FileChannel.MapMode mode, final long position, final long length)
            throws IOException {
        final MappedByteBuffer mapping = file.map(mode, position, length);
        World.host().mappings.add(mapping);
        return mapping;
    }

    /** Without touching each page, which is much of what a node's start costs. */
    @Replaces(IoUtil.class)
    public static MappedByteBuffer mapNewFile(final File file, final long length) {
        return IoUtil.mapNewFile(file, length, false);
    }

    /**
     * Mappings stay until their process ends. An archive whose client has timed out touches its counters once more
     * while it closes: that ends a real node a moment earlier, but here it would end them all.
     */
    @Replaces(BufferUtil.class)
    public static void free(final ByteBuffer buffer) {}

    private static FileChannel noted(final FileChannel file) {
        World.host().files.removeIf(other -> !other.isOpen());
        World.host().files.add(file);
        return file;
    }
}
