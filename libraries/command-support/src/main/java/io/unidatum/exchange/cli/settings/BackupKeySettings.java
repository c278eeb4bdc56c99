package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Files;
import java.nio.file.Path;

/** The key that encrypts backups. Read-only after parsing. */
public final class BackupKeySettings extends SettingGroup {
    private static final String NAME = "BACKUP_KEY_FILE";
    private static final Path DEFAULT = Path.of("DATA_DIR/secrets/backup.key");

    @Setting(
            name = NAME,
            text = "File with the key that encrypts everything in BACKUP_FOLDER. Keep a copy elsewhere, and "
                    + "confirm it with `exchange backup-key`")
    private Path file = DEFAULT;

    public Path file(final DataSettings data) {
        return data.resolve(file);
    }

    public boolean isDefault() {
        return file.equals(DEFAULT);
    }

    /** Returns the cipher for reading a backup, or null if the default file is missing. Any other file must exist. */
    public BackupCipher cipherIfPresent(final DataSettings data) {
        return isDefault() && !Files.exists(file(data)) ? null : new BackupCipher(required(data));
    }

    /** Returns the key, or throws a {@link UserError} if there is none. */
    public String required(final DataSettings data) {
        return SecretFile.read(file(data), NAME)
                .orElseThrow(() -> new UserError(NAME + ": the file " + file(data)
                        + " does not exist; see 'exchange manual backup#encryption'"));
    }
}
