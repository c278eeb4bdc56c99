package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AutogroupPriorityTest {
    @TempDir
    private Path process;

    @Test
    void shouldCopyTheNiceValueOfASessionLeader() throws IOException {
        assertThat(autogroupAfter(412, 10)).isEqualTo("10");
    }

    @Test
    void shouldLeaveTheSessionOfAnotherProcessAlone() throws IOException {
        assertThat(autogroupAfter(41, 10)).isEmpty();
    }

    @Test
    void shouldNeverRaiseAPriority() throws IOException {
        assertThat(autogroupAfter(412, -5)).isEmpty();
    }

    @Test
    void shouldDoNothingWithoutAutogroups() throws IOException {
        AutogroupPriority.apply(process);

        assertThat(process).isEmptyDirectory();
    }

    private String autogroupAfter(final int session, final int nice) throws IOException {
        Files.writeString(
                process.resolve("stat"),
                "412 (a) b) S 400 412 %d 0 -1 4194304 97 0 0 0 3 1 0 0 30 %d 1 0 5817".formatted(session, nice));
        final Path autogroup = Files.createFile(process.resolve("autogroup"));
        AutogroupPriority.apply(process);
        return Files.readString(autogroup);
    }
}
