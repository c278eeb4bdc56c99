package io.unidatum.exchange.node.archive;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.CatalogHeaderEncoder;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.agrona.IoUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;

/** The archive's catalog of recordings, opened while the archive is not running. Not thread safe. */
final class CatalogFile implements AutoCloseable {
    static final String NAME = "archive.catalog";

    private final Path archiveDir;
    private final MappedByteBuffer mapped;
    private final UnsafeBuffer buffer;
    private final CatalogHeaderDecoder header = new CatalogHeaderDecoder();
    private final Map<RecordingExtent, CatalogEntry> entries = new LinkedHashMap<>();
    /** The ids of all recordings in the catalog, including deleted ones. */
    private final Set<Long> listedIds = new HashSet<>();

    private long lastId = -1;
    private int end = CatalogHeaderDecoder.BLOCK_LENGTH;

    /** Reads the entries up to the first that is malformed or out of order. */
    CatalogFile(final Path archiveDir) {
        this.archiveDir = archiveDir;
        mapped = IoUtil.mapExistingFile(archiveDir.resolve(NAME).toFile(), "the archive's catalog");
        buffer = new UnsafeBuffer(mapped);
        header.wrap(buffer, 0, CatalogHeaderDecoder.BLOCK_LENGTH, CatalogHeaderDecoder.SCHEMA_VERSION);
        CatalogEntry entry = new CatalogEntry(buffer, end);
        while (entry.isWellFormed() && entry.extent().recordingId() > lastId) {
            lastId = entry.extent().recordingId();
            listedIds.add(lastId);
            if (entry.isInUse()) {
                entries.put(entry.extent(), entry);
            }
            end = entry.end();
            entry = new CatalogEntry(buffer, end);
        }
    }

    /** Whether the file exists and is long enough to be opened. */
    static boolean exists(final Path archiveDir) {
        return archiveDir.resolve(NAME).toFile().length() >= CatalogHeaderDecoder.BLOCK_LENGTH;
    }

    /**
     * Checks the catalog against its checksums and against the other files.
     *
     * @param idsWithFiles the ids of the recordings that have segment files. The archive flushes a recording's catalog
     *     entry before it creates the first segment file.
     * @param neededIds recordings that the node starts from.
     * @param mayBeTruncated whether a recording's stop position may be that of an interrupted truncation.
     */
    boolean isIntact(
            final Set<Long> idsWithFiles, final Set<Long> neededIds, final Predicate<RecordingExtent> mayBeTruncated) {
        return SemanticVersion.major(header.version()) == ArchiveMarkFile.MAJOR_VERSION
                && header.alignment() == CatalogEntry.ALIGNMENT
                && listedIds.containsAll(idsWithFiles)
                && recordings().stream()
                        .map(RecordingExtent::recordingId)
                        .toList()
                        .containsAll(neededIds)
                && entries.values().stream()
                        .noneMatch(entry -> entry.hasFlippedBit(archiveDir, mayBeTruncated.test(entry.extent())));
    }

    /** Repairs a partly written entry or a stale header after a power cut. Either would prevent the archive's start. */
    void repairLastWrite() {
        if (header.nextRecordingId() != lastId + 1) {
            new CatalogHeaderEncoder().wrap(buffer, 0).nextRecordingId(lastId + 1);
        }
        for (int index = end; index < buffer.capacity(); index++) {
            // Write only where necessary: the file is sparse, and the disk may be full.
            if (buffer.getByte(index) != 0) {
                buffer.putByte(index, (byte) 0);
            }
        }
    }

    /** Returns the recordings as they were when the file was opened. */
    Set<RecordingExtent> recordings() {
        return entries.keySet();
    }

    /** Sets the stop position of a recording that was not stopped cleanly. */
    void stop(final RecordingExtent recording, final long position) {
        entries.get(recording).stop(position);
    }

    @Override
    public void close() {
        mapped.force();
        IoUtil.unmap(mapped);
    }
}
