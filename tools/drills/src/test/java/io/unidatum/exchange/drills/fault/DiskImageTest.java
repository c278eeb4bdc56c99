package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Slow
class DiskImageTest {
    private static final int MEGABYTES = 64;
    private static final long MEGABYTE = 1 << 20;

    @TempDir
    private Path folder;

    @Test
    void shouldHaveWritersWaitWhileItStalls() throws Exception {
        assumeTrue(DiskImage.unavailableReason().isEmpty(), () -> DiskImage.unavailableReason()
                .get());
        final Path mounted = folder.resolve("disk");
        try (DiskImage disk = DiskImage.mount(mounted, MEGABYTES)) {
            DiskImage.stop(mounted);
            final CompletableFuture<Void> written = CompletableFuture.runAsync(() -> write(mounted.resolve("file")));
            assertThat(written).as(disk.toString()).failsWithin(1, TimeUnit.SECONDS);
            DiskImage.thaw(mounted);
            assertThat(written).succeedsWithin(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void shouldLeaveLittleRoom() throws Exception {
        assumeTrue(DiskImage.unavailableReason().isEmpty(), () -> DiskImage.unavailableReason()
                .get());
        final Path mounted = folder.resolve("disk");
        try (DiskImage disk = DiskImage.mount(mounted, MEGABYTES)) {
            final Path filler = DiskImage.fill(mounted, 4);
            assertThat(Files.getFileStore(mounted).getUsableSpace())
                    .as(disk.toString())
                    .isBetween(2 * MEGABYTE, 4 * MEGABYTE);
            Files.delete(filler);
            assertThat(Files.getFileStore(mounted).getUsableSpace()).isGreaterThan(MEGABYTES / 2 * MEGABYTE);
        }
    }

    private static void write(final Path file) {
        try {
            Files.writeString(file, "x");
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
