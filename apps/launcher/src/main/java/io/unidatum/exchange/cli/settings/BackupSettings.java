package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;

/** Settings for the schedule and location of backups. Read-only after parsing. */
public final class BackupSettings extends SettingGroup {
    @Setting(name = "BACKUP_FOLDER", text = "Folder for backups; each takes as much disk space as a node")
    private Path folder = Path.of("DATA_DIR/backups");

    @Setting(name = "BACKUP_INTERVAL_S", text = "Time between backups")
    private int intervalS = 3_600;

    @Setting(name = "BACKUP_KEEP", text = "How many of the newest backups to keep, in the folder and in the repository")
    public int kept = 48;

    @Setting(
            name = "BACKUP_REPOSITORY",
            text = "Where restic keeps an encrypted copy of each backup: sftp:USER@HOST:/PATH, s3:https://HOST/BUCKET "
                    + "(with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the environment), or a folder. Not set: "
                    + "backups are only in BACKUP_FOLDER, unencrypted")
    private Secret repository;

    @Setting(
            name = "BACKUP_PASSWORD_FILE",
            text = "File with the password that encrypts BACKUP_REPOSITORY. The copies are worthless without it, so "
                    + "keep it somewhere else as well")
    private Path passwordFile = Path.of("DATA_DIR/secrets/backup.password");

    @Setting(name = "BACKUP_STATUS_PORT", text = "Port on which `backups` serves /health and /metrics")
    public int statusPort = 9_071;

    public Path folder(final DataSettings data) {
        return data.resolve(folder);
    }

    public Duration interval() {
        return Duration.ofSeconds(intervalS);
    }

    /** Returns the restic repository's address, which may contain a password, or an empty string if it is not set. */
    public String repository() {
        return repository == null ? "" : repository.value();
    }

    public Path passwordFile(final DataSettings data) {
        return data.resolve(passwordFile);
    }
}
