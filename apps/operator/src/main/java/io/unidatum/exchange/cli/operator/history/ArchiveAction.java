package io.unidatum.exchange.cli.operator.history;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ArchiveSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.ledger.archive.ArchiveException;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import picocli.CommandLine.Mixin;

/** A command that opens the history archive and reports its failures to the user. */
abstract class ArchiveAction extends DataCommand implements UsesRunningSettings {
    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private ArchiveSettings settings;

    abstract void run(HistoryArchive archive) throws SQLException, IOException;

    @Override
    public final Integer call() {
        final Path folder = settings.resolved(data).folder;
        if (folder == null) {
            throw new UserError("set HISTORY_ARCHIVE_DIR to the folder for the archive's files");
        }
        try (HistoryArchive archive =
                HistoryArchive.open(postgres.connections(data, "exchange-history"), folder, out()::println)) {
            run(archive);
            return 0;
        } catch (final ArchiveException ex) {
            throw new UserError(ex.getMessage());
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        } catch (final IOException ex) {
            throw new UserError(folder + " cannot be used (" + ex + "): correct that and repeat the command");
        }
    }

    static Instant startOf(final LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
