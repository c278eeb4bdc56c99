package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {
    private final List<String> console = new ArrayList<>();

    @Test
    void shouldSayWhatToChangeOnAFullDisk() {
        assertThatThrownBy(() -> check(300))
                .isInstanceOf(UserError.class)
                .hasMessage("DATA_DIR=/srv/data has 300 MiB free, and 'run' needs 1024: make room, or set DATA_DIR to "
                        + "a folder on another disk");
    }

    @Test
    void shouldOnlyWarnOfASpaceThatSufficesForAStart() {
        check(1_024);
        check(384);

        assertThat(console).singleElement().asString().startsWith("Warning: DATA_DIR=/srv/data has 384 MiB free");
    }

    @Test
    void shouldMeasureAFolderThatDoesNotExistYet(@TempDir final Path parent) {
        assertThat(FreeSpace.of(parent.resolve("new/data")).bytes())
                .isBetween(1L, parent.toFile().getTotalSpace());
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void shouldAcceptAFileSystemThatReportsNoSize() {
        assertThat(FreeSpace.of(Path.of("/proc")).isEnough()).isTrue();
    }

    private void check(final long freeMib) {
        new FreeSpace(Path.of("/srv/data"), freeMib << 20).check("DATA_DIR", FreeSpace.MINIMUM_DATA_MIB, console::add);
    }
}
