package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedMemoryTest {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final Path TEMPORARY = Path.of("/tmp");

    private final List<String> console = new ArrayList<>();

    @Test
    void shouldKeepAFolderThatHasRoom() {
        assertThat(folder(1_024, false, 2_048)).isEqualTo(MEMORY);
        assertThat(folder(1_024, true, 2_048)).isEqualTo(MEMORY);
        assertThat(console).isEmpty();
    }

    @Test
    void shouldUseTheTemporaryFolderInsteadOfAContainersSharedMemory() {
        assertThat(folder(64, false, 2_048)).isEqualTo(TEMPORARY);
        assertThat(console)
                .containsExactly("Warning: /dev/shm has 64 MiB free, and 'run' needs 1024. Aeron's buffers go to "
                        + "/tmp instead, which can be slower.");
    }

    @Test
    void shouldRefuseASmallFolderThatTheUserHasChosen() {
        assertThatThrownBy(() -> folder(64, true, 2_048))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("AERON_FOLDER=/dev/shm has 64 MiB free");
    }

    @Test
    void shouldRefuseIfNeitherFolderHasRoom() {
        assertThatThrownBy(() -> folder(64, false, 100))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("set AERON_FOLDER");
    }

    private Path folder(final long memoryMib, final boolean isGiven, final long temporaryMib) {
        final FreeSpace temporary = new FreeSpace(TEMPORARY, temporaryMib << 20);
        return SharedMemory.folder(new FreeSpace(MEMORY, memoryMib << 20), isGiven, temporary, console::add);
    }
}
