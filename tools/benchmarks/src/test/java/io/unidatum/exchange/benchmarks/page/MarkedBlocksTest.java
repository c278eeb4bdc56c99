package io.unidatum.exchange.benchmarks.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MarkedBlocksTest {
    @Test
    void shouldReplaceEachBlockByNameAndKeepTheProse() {
        final String page = "first\n" + block("a", "old") + "second\n" + block("b", "old");
        final String generated = "a note\n" + block("b", "$2") + block("a", "1");

        assertThat(MarkedBlocks.replace(page, generated))
                .isEqualTo("first\n" + block("a", "1") + "second\n" + block("b", "$2"));
    }

    @Test
    void shouldRefuseABlockThatIsMissingUnclosedOrMarkedTwice() {
        final String one = block("a", "1");
        final String two = one + block("b", "2");

        assertThatThrownBy(() -> MarkedBlocks.replace(two, one)).hasMessageContaining("marks the blocks [a, b]");
        assertThatThrownBy(() -> MarkedBlocks.replace(one + "[begin-b]: #\n", two))
                .hasMessageContaining("marks the blocks [a],");
        assertThatThrownBy(() -> MarkedBlocks.replace(one + one, one)).hasMessageContaining("a is marked twice");
    }

    @Test
    void shouldFindAPlaceForEveryTableInTheManual() throws IOException {
        final String page = Files.readString(Path.of("../../docs/contributors/benchmarks.md"));

        assertThat(MarkedBlocks.replace(page, Files.readString(Path.of("page/tables.md"))))
                .contains("{{machine text}}");
    }

    private static String block(final String name, final String content) {
        return "[begin-" + name + "]: #\n\n" + content + "\n\n[end-" + name + "]: #\n";
    }
}
