package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {
    @TempDir
    private Path folder;

    @Test
    void shouldShowTheLastLinesAndThenFollow() throws Exception {
        final Path log = Files.writeString(folder.resolve("gateway.log"), "one\ntwo\nthree\nfo");
        final LogTail tail = new LogTail(log, "gateway | ");

        assertThat(tail.last(2)).containsExactly("gateway | two", "gateway | three");
        assertThat(tail.added()).isEmpty();
        Files.writeString(log, "ur\nfive\n", StandardOpenOption.APPEND);
        assertThat(tail.added()).containsExactly("gateway | four", "gateway | five");
        Files.writeString(log, "new\n");
        assertThat(tail.added()).containsExactly("gateway | new");
    }

    @Test
    void shouldShowAllOfAShortLog() throws Exception {
        final Path log = Files.writeString(folder.resolve("gateway.log"), "one\ntwo\n");

        assertThat(new LogTail(log, "").last(50)).containsExactly("one", "two");
    }
}
