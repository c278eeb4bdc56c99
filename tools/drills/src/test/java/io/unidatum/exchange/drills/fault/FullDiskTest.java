package io.unidatum.exchange.drills.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullDiskTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFillADiskToTheLastByte() throws IOException {
        assumeTrue(SmallDisk.unavailableReason().isEmpty(), () -> SmallDisk.unavailableReason()
                .orElse(""));
        try (SmallDisk disk = SmallDisk.mount(folder.resolve("disk"), 1)) {
            FullDisk.fill(folder.resolve("disk").resolve("filler"));

            assertThat(Files.getFileStore(folder.resolve("disk")).getUsableSpace())
                    .as(disk.toString())
                    .isZero();
        }
    }

    @Test
    void shouldNotTakeAnotherErrorForAFullDisk() throws IOException {
        final Path noFile = Files.createDirectory(folder.resolve("filler"));

        assertThatThrownBy(() -> FullDisk.fill(noFile))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the disk is not full");
    }
}
