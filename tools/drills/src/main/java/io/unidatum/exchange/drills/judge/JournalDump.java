package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.journal.Journal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a member's journal with {@code exchange journal dump}. */
public final class JournalDump {
    private JournalDump() {}

    /** Reads the journal of member 0 up to sequence {@code until}, which the member must have reached. */
    public static Journal read(final RunningExchange exchange, final long until) throws IOException {
        final Path file = Files.createTempFile("journal", ".jsonl");
        try {
            exchange.run(
                    0,
                    "journal",
                    "dump",
                    "--member",
                    "0",
                    "--until",
                    Long.toString(until),
                    "--output",
                    file.toString());
            return Journal.read(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
