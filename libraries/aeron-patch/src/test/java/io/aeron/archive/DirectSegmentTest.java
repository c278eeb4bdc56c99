package io.aeron.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectSegmentTest {
    private static final int FRAME_ALIGNMENT = 32;
    private static final int MAX_WRITE = 64 * 1024;

    private final UnsafeBuffer blocks = DirectSegment.allocateBlocks(MAX_WRITE);
    private final Random random = new Random(1);

    @TempDir
    private Path folder;

    /** A reader that goes through the page cache follows the writer, as a replay does. */
    @ParameterizedTest
    @CsvSource({"true, 131072", "true, 2097152", "false, 131072", "false, 2097152"})
    void shouldLeaveTheFramesFollowedByZerosAfterEveryWrite(final boolean isDirect, final int length)
            throws IOException {
        final Path file = create(length);
        final byte[] expected = new byte[length];
        DirectSegment segment = open(file, length, isDirect);
        try (FileChannel reader = FileChannel.open(file)) {
            for (int offset = 0; offset < length; ) {
                final byte[] frames = frames(length - offset);
                // Another segment of the thread may have used the memory meanwhile.
                blocks.setMemory(0, blocks.capacity(), (byte) -1);
                segment.append(ByteBuffer.wrap(frames), offset);
                System.arraycopy(frames, 0, expected, offset, frames.length);

                final int from = Math.max(0, offset - DirectSegment.BLOCK);
                final ByteBuffer around = ByteBuffer.allocate(Math.min(length - from, 2 * DirectSegment.ZEROS));
                reader.read(around, from);
                assertThat(Arrays.mismatch(around.array(), 0, around.limit(), expected, from, from + around.limit()))
                        .as("the first wrong byte after the write at %d", offset)
                        .isNegative();

                // Only the header of a padding frame is written.
                offset += frames.length + (random.nextInt(10) == 0 ? FRAME_ALIGNMENT * random.nextInt(200) : 0);
                if (random.nextInt(10) == 0) {
                    segment.close();
                    segment = open(file, length, isDirect);
                }
            }
        } finally {
            segment.close();
        }

        assertThat(Arrays.mismatch(Files.readAllBytes(file), expected)).isNegative();
    }

    private byte[] frames(final int room) {
        final int limit = random.nextInt(4) == 0 ? MAX_WRITE : DirectSegment.BLOCK;
        final byte[] frames = new byte[Math.min(room, FRAME_ALIGNMENT * (1 + random.nextInt(limit / FRAME_ALIGNMENT)))];
        random.nextBytes(frames);
        return frames;
    }

    private Path create(final int length) throws IOException {
        final Path file = folder.resolve("0-0.rec");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(length);
        }
        return file;
    }

    private DirectSegment open(final Path file, final int length, final boolean isDirect) throws IOException {
        return isDirect
                ? new DirectSegment(file, length, blocks)
                : new DirectSegment(DirectSegment.openCached(file), length, blocks);
    }
}
