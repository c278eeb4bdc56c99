package io.unidatum.exchange.drills.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    @Test
    void shouldFindTheCommandsOfADumpWithinAndAcrossFrames(@TempDir final Path folder) throws IOException {
        final Path dump = Files.writeString(folder.resolve("dump"), """
            {"sequence":1,"event":"OrderRested","lastOfCommand":true}
            {"sequence":2,"event":"OrderRested"}
            {"frame":2,"chainHash":"0a","lastOfCommand":false}
            {"sequence":3,"event":"OrderRested","lastOfCommand":true}
            {"sequence":4,"event":"OrderRested"}
            {"frame":4,"chainHash":"0b","lastOfCommand":true}
            """);

        final Journal journal = Journal.read(dump);

        assertThat(journal.commands())
                .extracting(command -> command.firstSequence() + " to " + command.lastSequence())
                .containsExactly("1 to 1", "2 to 3", "4 to 4");
        assertThat(journal.chainHash()).isEqualTo("0b");
    }
}
