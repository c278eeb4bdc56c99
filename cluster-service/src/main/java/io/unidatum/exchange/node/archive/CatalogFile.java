package io.unidatum.exchange.node.archive;

import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The archive's list of its recordings, opened while the archive does not run. Not thread safe. */
final class CatalogFile implements AutoCloseable {
    private static final String NAME = "archive.catalog";
    private static final int ENTRY_HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int VERSION = RecordingDescriptorDecoder.SCHEMA_VERSION;

    private final MappedByteBuffer mapped;
    private final UnsafeBuffer buffer;
    private final Map<RecordingExtent, Integer> offsets = new LinkedHashMap<>();

    CatalogFile(final Path archiveDir) {
        mapped = IoUtil.mapExistingFile(archiveDir.resolve(NAME).toFile(), "the archive's catalog");
        buffer = new UnsafeBuffer(mapped);
        final CatalogHeaderDecoder header =
                new CatalogHeaderDecoder().wrap(buffer, 0, CatalogHeaderDecoder.BLOCK_LENGTH, VERSION);
        final RecordingDescriptorHeaderDecoder entry = new RecordingDescriptorHeaderDecoder();
        final RecordingDescriptorDecoder descriptor = new RecordingDescriptorDecoder();
        int offset = CatalogHeaderDecoder.BLOCK_LENGTH;
        while (offset + ENTRY_HEADER < buffer.capacity()
                && entry.wrap(buffer, offset, ENTRY_HEADER, VERSION).length() > 0) {
            descriptor.wrap(buffer, offset + ENTRY_HEADER, RecordingDescriptorDecoder.BLOCK_LENGTH, VERSION);
            // A power cut may keep a new entry and lose the header that counts it. The archive would refuse to start.
            if (descriptor.recordingId() >= header.nextRecordingId()) {
                new CatalogHeaderEncoder().wrap(buffer, 0).nextRecordingId(descriptor.recordingId() + 1);
            }
            if (entry.state() == RecordingState.VALID) {
                offsets.put(extent(descriptor), offset + ENTRY_HEADER);
            }
            offset += BitUtil.align(ENTRY_HEADER + entry.length(), header.alignment());
        }
    }

    static boolean exists(final Path archiveDir) {
        return Files.exists(archiveDir.resolve(NAME));
    }

    /** As they were when the file was opened. */
    Set<RecordingExtent> recordings() {
        return offsets.keySet();
    }

    /** Enters where a recording ends that was not stopped in good order. */
    void stop(final RecordingExtent recording, final long position) {
        new RecordingDescriptorEncoder()
                .wrap(buffer, offsets.get(recording))
                .stopTimestamp(System.currentTimeMillis())
                .stopPosition(position);
    }

    @Override
    public void close() {
        mapped.force();
        IoUtil.unmap(mapped);
    }

    private static RecordingExtent extent(final RecordingDescriptorDecoder descriptor) {
        return new RecordingExtent(
                descriptor.recordingId(),
                descriptor.streamId(),
                descriptor.strippedChannel(),
                descriptor.startPosition(),
                descriptor.stopPosition(),
                descriptor.initialTermId(),
                descriptor.termBufferLength(),
                descriptor.segmentFileLength());
    }
}
