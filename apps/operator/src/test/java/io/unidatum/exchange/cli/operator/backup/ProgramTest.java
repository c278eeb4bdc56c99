package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgramTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void shouldIncludeTheOutputOfAProgramThatFails() {
        assertThatThrownBy(() -> run(TIMEOUT, "echo reading; echo $WHY >&2; exit 3"))
                .isInstanceOf(IOException.class)
                .hasMessage("sh failed: reading the disk is full");
    }

    @Test
    void shouldIncludeBothEndsOfALongOutput() {
        assertThatThrownBy(() -> run(TIMEOUT, "echo $WHY; seq 5000; exit 3"))
                .hasMessageStartingWith("sh failed: the disk is full 1 2")
                .hasMessageEndingWith("4999 5000")
                .hasMessageNotContaining("2500");
    }

    @Test
    void shouldGiveUpOnAProgramThatDoesNotEnd() {
        assertThatThrownBy(() -> run(Duration.ofSeconds(1), "exec sleep 60")).hasMessage("sh has not ended after 1 s");
    }

    @Test
    void shouldAcceptExitCodeZero() {
        assertThatCode(() -> run(TIMEOUT, "exit 0")).doesNotThrowAnyException();
    }

    private static void run(final Duration timeout, final String script) throws IOException, InterruptedException {
        Program.run(List.of("sh", "-c", script), Map.of("WHY", "the disk is full"), timeout);
    }
}
