package io.unidatum.exchange.node.snapshot;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.unidatum.exchange.engine.snapshot.SnapshotKey;
import io.unidatum.exchange.testing.property.Property;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotSorterTest {
    private static final int CHUNK_LENGTH = 4096;

    private final CompletableFuture<Void> snapshot = new CompletableFuture<>();

    @TempDir
    Path folder;

    @Test
    void shouldSortStablyAndLeaveNoFile() {
        Property.tries(20).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final List<ByteBuffer> actual = new ArrayList<>();
            try (SnapshotSorter sorter = new SnapshotSorter(folder.resolve("sort"), CHUNK_LENGTH)) {
                final List<ByteBuffer> expected = fill(sorter, random, random.nextInt(1 << random.nextInt(12)));
                sorter.merge((buffer, offset, length) -> {
                    final byte[] bytes = new byte[length];
                    buffer.getBytes(offset, bytes);
                    actual.add(ByteBuffer.wrap(bytes));
                });

                expected.sort(Comparator.comparingInt(message -> message.get(0)));
                assertThat(actual).isEqualTo(expected);
            }
            assertThat(folder).isEmptyDirectory();
        });
    }

    @Test
    void shouldDetectDamageToTheTemporaryFile() throws IOException {
        final Path path = Files.createFile(folder.resolve("sort"));
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE);
                SnapshotSorter sorter = new SnapshotSorter(path, CHUNK_LENGTH)) {
            fill(sorter, new Random(1), 100);
            file.write(ByteBuffer.wrap(new byte[] {Byte.MAX_VALUE}), KeyedMessage.HEADER_LENGTH);

            assertThatIOException()
                    .isThrownBy(() -> sorter.merge((buffer, offset, length) -> {}))
                    .withMessageContaining("damaged");
        }
    }

    @Test
    void shouldGiveUpTheSnapshotRatherThanHoldUpCommandsWhenTheDiskHangs() {
        final ChunkQueue chunks = new ChunkQueue(snapshot, CHUNK_LENGTH, 0);
        chunks.allocate();
        final UnsafeBuffer message = new UnsafeBuffer(new byte[500]);
        while (chunks.hasRoomForScan()) {
            chunks.onMessage(key(0), message, 0, message.capacity());
        }
        assertThat(snapshot).isNotDone();

        for (int i = 0; i < 100; i++) {
            chunks.onMessage(key(0), message, 0, message.capacity());
        }
        chunks.end();

        assertThat(snapshot).isCompletedExceptionally();
        for (ByteBuffer chunk = chunks.poll(); chunk != null; chunk = chunks.poll()) {
            chunks.release(chunk);
        }
        assertThat(chunks.isDrained()).isFalse();
    }

    /** Adds random messages whose first byte is their key. */
    private List<ByteBuffer> fill(final SnapshotSorter sorter, final Random random, final int count)
            throws IOException {
        final ChunkQueue chunks = new ChunkQueue(snapshot, CHUNK_LENGTH, 0);
        chunks.allocate();
        final List<ByteBuffer> messages = new ArrayList<>();
        while (!chunks.isDrained()) {
            if (messages.size() < count) {
                final byte[] bytes = new byte[1 + random.nextInt(512)];
                random.nextBytes(bytes);
                messages.add(ByteBuffer.wrap(bytes));
                chunks.onMessage(key(bytes[0]), new UnsafeBuffer(bytes), 0, bytes.length);
            } else {
                chunks.end();
            }
            final ByteBuffer chunk = chunks.poll();
            if (chunk != null) {
                sorter.add(chunk);
                chunks.release(chunk);
            }
        }
        return messages;
    }

    private static SnapshotKey key(final int section) {
        final SnapshotKey key = new SnapshotKey();
        key.read(ByteBuffer.allocate(SnapshotKey.ENCODED_LENGTH).putInt(0, section));
        return key;
    }
}
