package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange journal dump}: prints every event as a line of JSON. */
@Command(
        name = "dump",
        description = {
            "Prints each event as a line of JSON with the names of events.xml. Amounts are integers with 8 "
                    + "decimals.",
            "After the events of each frame comes a line with its last sequence, its position and the hash "
                    + "over everything so far. A command ends at a line with lastOfCommand true."
        })
final class DumpCommand implements Callable<Integer>, UsesRunningSettings {
    private static final int BUFFER_SIZE = 1 << 16;

    @Mixin
    private MemberJournal journal;

    @Option(names = "--output", paramLabel = "FILE", description = "Write to this file instead of the terminal")
    private Path output;

    @Override
    public Integer call() throws IOException {
        try (OutputStream out = new BufferedOutputStream(
                        output == null ? new FileOutputStream(FileDescriptor.out) : Files.newOutputStream(output),
                        BUFFER_SIZE);
                EventPrinter printer = new EventPrinter(out, true)) {
            journal.read(printer);
        }
        return 0;
    }
}
