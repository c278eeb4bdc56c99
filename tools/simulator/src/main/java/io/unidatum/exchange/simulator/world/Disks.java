package io.unidatum.exchange.simulator.world;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Arrays;
import java.util.Set;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.agrona.UnsafeApi;

/**
 * Simulated disk operations on real files. They can be slow, stall or report a full disk, notify the {@link PageCache}
 * of writes and flushes, and track open files so that these can be closed when a process is killed.
 */
public final class Disks {
    private static final long PATH_OFFSET = UnsafeApi.objectFieldOffset(RandomAccessFile.class, "path");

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
        if (cached(file) != null) {
            cached(file).beforeWrite(position, bytes.remaining());
        }
        return file.write(bytes, position);
    }

    @Replaces(FileChannel.class)
    public static int write(final FileChannel file, final ByteBuffer bytes) throws IOException {
        if (cached(file) != null) {
            cached(file).beforeWrite(file.position(), bytes.remaining());
        }
        return file.write(bytes);
    }

    /** Writes a file without flushing it, so a simulated power cut may leave it empty. */
    @Replaces(Files.class)
    public static Path write(final Path path, final byte[] bytes, final OpenOption... options) throws IOException {
        final CachedFile cached = World.host().machine.pageCache.find(Files.write(path, new byte[0], options));
        if (cached != null) {
            cached.beforeWrite(Files.size(path), bytes.length);
        }
        return Files.write(path, bytes, StandardOpenOption.APPEND);
    }

    @Replaces(Files.class)
    public static Path writeString(final Path path, final CharSequence text, final OpenOption... options)
            throws IOException {
        return write(path, text.toString().getBytes(StandardCharsets.UTF_8), options);
    }

    @Replaces(FileChannel.class)
    public static FileChannel truncate(final FileChannel file, final long length) throws IOException {
        if (cached(file) != null) {
            cached(file).beforeTruncation(length);
        }
        return file.truncate(length);
    }

    @Replaces(FileChannel.class)
    public static void force(final FileChannel file, final boolean withMetadata) throws IOException {
        flush(cached(file));
    }

    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(final MappedByteBuffer mapping) throws IOException {
        flush(cached(mapping));
        return mapping;
    }

    /** Ignores direct I/O, which would only slow the run: a direct write too can be lost until it is flushed. */
    @Replaces(FileChannel.class)
    public static FileChannel open(final Path path, final OpenOption... options) throws IOException {
        final OpenOption[] cached = Arrays.stream(options)
                .filter(option -> option != ExtendedOpenOption.DIRECT)
                .toArray(OpenOption[]::new);
        return noted(FileChannel.open(path, cached), path);
    }

    @Replaces(FileChannel.class)
    public static FileChannel open(
            final Path path, final Set<? extends OpenOption> options, final FileAttribute<?>... attributes)
            throws IOException {
        return noted(FileChannel.open(path, options, attributes), path);
    }

    @Replaces(RandomAccessFile.class)
    public static FileChannel getChannel(final RandomAccessFile file) throws IOException {
        return noted(file.getChannel(), Path.of((String) UnsafeApi.getReference(file, PATH_OFFSET)));
    }

    @Replaces(FileChannel.class)
    public static MappedByteBuffer map(
            final FileChannel file, final FileChannel.MapMode mode, final long position, final long length)
            throws IOException {
        final MappedByteBuffer mapping = file.map(mode, position, length);
        World.host().mappings.add(mapping);
        final CachedFile cached = cached(file);
        if (cached != null && mode == FileChannel.MapMode.READ_WRITE) {
            cached.onMapped();
            World.host().cachedFiles.put(mapping, cached);
        }
        return mapping;
    }

    /** Maps a file without pre-touching its pages, which would account for much of a node's start-up time. */
    @Replaces(IoUtil.class)
    public static MappedByteBuffer mapNewFile(final File file, final long length) {
        return IoUtil.mapNewFile(file, length, false);
    }

    /**
     * Keeps mappings until their process ends. An archive whose client has timed out accesses its counters again while
     * closing. That only hastens a real node's exit, but here it would crash the JVM shared by all nodes.
     */
    @Replaces(BufferUtil.class)
    public static void free(final ByteBuffer buffer) {}

    private static CachedFile cached(final Object channelOrMapping) {
        return World.host().cachedFiles.get(channelOrMapping);
    }

    private static void flush(final CachedFile cached) throws IOException {
        final long covered = cached == null ? 0 : cached.beginFlush();
        World.host().machine.flushes++;
        awaitFlush(World.host().machine);
        if (cached != null) {
            cached.endFlush(covered);
        }
    }

    private static void awaitFlush(final SimulatedMachine machine) {
        final Scheduler scheduler = World.get().scheduler;
        final long beginNs = scheduler.nowNs();
        scheduler.sleep(SimulatedMachine.QUICK_FLUSH_NS);
        while (machine.flushNs > SimulatedMachine.QUICK_FLUSH_NS && scheduler.nowNs() - beginNs < machine.flushNs) {
            final long flushNs = machine.flushNs;
            scheduler.await(() -> machine.flushNs != flushNs, flushNs - (scheduler.nowNs() - beginNs));
        }
    }

    private static FileChannel noted(final FileChannel file, final Path path) throws IOException {
        final CachedFile cached = World.host().machine.pageCache.find(path);
        if (cached != null) {
            World.host().cachedFiles.put(file, cached);
        }
        World.host().files.removeIf(other -> !other.isOpen());
        World.host().files.add(file);
        return file;
    }
}
