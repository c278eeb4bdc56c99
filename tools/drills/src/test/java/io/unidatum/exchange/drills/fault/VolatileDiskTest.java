package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a simulated power cut really loses unflushed writes, since the drill depends on that. */
@Slow
class VolatileDiskTest {
    private static final int LENGTH = 256 * 1024;
    private static final int SECTOR = 512;

    @Test
    void shouldKeepFlushedWritesAndTearTheOthers(@TempDir final Path folder) throws IOException {
        final Optional<String> unavailableReason = VolatileDisk.unavailableReason();
        assumeTrue(unavailableReason.isEmpty(), unavailableReason::get);
        final Path file = folder.resolve("disk/file");
        final Set<Byte> found = new HashSet<>();
        try (VolatileDisk disk = VolatileDisk.mount(folder.resolve("disk"), 64, 38)) {
            // Repeat, because a single power cut may keep or lose all of the writes.
            for (int cut = 0; cut < 30 && found.size() < 2; cut++) {
                try (FileChannel channel =
                        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    channel.write(filled(1), 0);
                    channel.write(filled(1), LENGTH);
                    channel.force(true);
                    channel.write(filled(2), LENGTH);
                }

                disk.beginToFail();
                disk.awaitFailure();
                disk.switchOff();
                disk.switchOnAgain();

                final byte[] bytes = Files.readAllBytes(file);
                assertThat(ByteBuffer.wrap(bytes, 0, LENGTH)).isEqualTo(filled(1));
                found.clear();
                for (int at = LENGTH; at < bytes.length; at += SECTOR) {
                    found.add(bytes[at]);
                }
            }
        }
        assertThat(found).containsExactlyInAnyOrder((byte) 1, (byte) 2);
    }

    private static ByteBuffer filled(final int value) {
        final byte[] bytes = new byte[LENGTH];
        Arrays.fill(bytes, (byte) value);
        return ByteBuffer.wrap(bytes);
    }
}
