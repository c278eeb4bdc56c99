package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.BackupKeySettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange backup-key}: records or checks that the key of the backups has a copy elsewhere. */
@Command(
        name = "backup-key",
        description = {
            "Confirms that the key of the backups has a copy elsewhere. A new key needs a new confirmation.",
            "Without --confirm it changes nothing, and exits with 1 unless a copy is confirmed."
        },
        footer = {"", "Example: exchange backup-key --confirm /media/offline/backup.key"})
public final class BackupKeyCommand extends DataCommand implements UsesRunningSettings {
    private static final Path INPUT = Path.of("-");

    @Mixin
    private BackupKeySettings settings;

    @Option(
            names = "--confirm",
            paramLabel = "COPY",
            description = "The copy, which is compared with the key; - reads it from standard input")
    private Path copy;

    @Override
    public Integer call() {
        final BackupKey key = new BackupKey(settings.file(data));
        final String secret = settings.required(data);
        if (copy != null) {
            if (!readCopy(key.file()).equals(secret)) {
                throw new UserError("--confirm: the copy differs from the key " + key.file() + ": copy the key again");
            }
            key.confirm(secret);
        }
        key.missingConfirmation(secret).ifPresent(step -> {
            throw new UserError(step);
        });
        out().println("A copy of " + key.file() + " is confirmed");
        return 0;
    }

    private String readCopy(final Path original) {
        final boolean isInput = copy.equals(INPUT);
        final Path source = isInput ? Path.of("/dev/stdin") : copy;
        try {
            if (Files.exists(source) && Files.isSameFile(source, original)) {
                throw new UserError("--confirm: that is the key itself: name a copy on another disk or machine");
            }
            final byte[] bytes = isInput ? System.in.readAllBytes() : Files.readAllBytes(copy);
            return new String(bytes, StandardCharsets.UTF_8).strip();
        } catch (final IOException ex) {
            throw new UserError("--confirm: " + copy + " cannot be read");
        }
    }
}
