package io.unidatum.exchange.cli.operator.history;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code exchange history verify}: checks the integrity of the archive files. */
@Command(name = "verify", description = "Compares the archive's files with the checksums in the database.")
public final class VerifyFilesCommand extends ArchiveAction {
    @Override
    void run(final HistoryArchive archive) throws SQLException, IOException {
        final List<Path> damaged = archive.damagedFiles();
        damaged.forEach(out()::println);
        if (!damaged.isEmpty()) {
            throw new UserError("the files above are missing or damaged: copy them from a backup");
        }
        out().println("All files are intact.");
    }
}
