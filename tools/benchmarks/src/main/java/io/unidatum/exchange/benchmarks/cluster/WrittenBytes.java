package io.unidatum.exchange.benchmarks.cluster;

import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.status.CountersReader;

/**
 * How much a node has written. It is read from outside the process, in the same way for every build.
 *
 * @param recorded the positions of the Raft log and the event journal together.
 * @param disk what the kernel has to write for the process. This includes space that is filled in advance, and a page
 *     counts again after each flush.
 */
record WrittenBytes(long recorded, long disk) {
    private static final String DISK_FIELD = "write_bytes: ";

    static WrittenBytes read(final long pid) throws IOException {
        final Path process = Path.of("/proc", Long.toString(pid));
        final long disk = Files.readAllLines(process.resolve("io")).stream()
                .filter(line -> line.startsWith(DISK_FIELD))
                .mapToLong(line -> Long.parseLong(line.substring(DISK_FIELD.length())))
                .sum();
        final String mapping = Files.readAllLines(process.resolve("maps")).stream()
                .filter(line -> line.endsWith("/" + CncFileDescriptor.CNC_FILE))
                .findFirst()
                .orElseThrow(() -> new IOException("process " + pid + " has no media driver"));
        return new WrittenBytes(recorded(Path.of(mapping.substring(mapping.indexOf('/')))), disk);
    }

    WrittenBytes since(final WrittenBytes before) {
        return new WrittenBytes(recorded - before.recorded, disk - before.disk);
    }

    private static long recorded(final Path cncFile) {
        final MappedByteBuffer cnc =
                IoUtil.mapExistingFile(cncFile.toFile(), FileChannel.MapMode.READ_ONLY, "counters");
        try {
            final DirectBuffer layout = CncFileDescriptor.createMetaDataBuffer(cnc);
            final CountersReader counters = new CountersReader(
                    CncFileDescriptor.createCountersMetaDataBuffer(cnc, layout),
                    CncFileDescriptor.createCountersValuesBuffer(cnc, layout));
            final MutableLong sum = new MutableLong();
            counters.forEach((id, typeId, key, label) -> {
                if (typeId == AeronCounters.ARCHIVE_RECORDING_POSITION_TYPE_ID) {
                    sum.addAndGet(counters.getCounterValue(id));
                }
            });
            return sum.get();
        } finally {
            IoUtil.unmap(cnc);
        }
    }
}
