package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;

/** Settings for the schedule and location of backups. Read-only after parsing. */
public final class BackupSettings extends SettingGroup {
    @Setting(name = "BACKUP_FOLDER", text = "Folder for backups and pgBackRest's repository")
    private Path folder = Path.of("DATA_DIR/backups");

    @Setting(name = "BACKUP_INTERVAL_S", text = "Time between backups")
    private int intervalS = 3_600;

    @Setting(name = "BACKUP_KEEP", text = "How many of the newest backups to keep, in the folder and in the repository")
    public int kept = 48;

    @Setting(name = "BACKUP_KEEP_DAILY", min = 0, text = "For how many days the first backup of the day is also kept")
    public int keptDaily = 14;

    @Setting(
            name = "BACKUP_KEEP_MONTHLY",
            min = 0,
            text = "For how many months the first backup of the month is also kept")
    public int keptMonthly = 12;

    @Setting(
            name = "BACKUP_MIN_FREE_PERCENT",
            min = 0,
            max = 99,
            text = "Share of BACKUP_FOLDER's disk that is kept free by deleting the oldest backups")
    public long minFreePercent = 10;

    @Setting(
            name = "BACKUP_MAX_MB",
            scale = Setting.MB_IN_BYTES,
            min = 0,
            max = Integer.MAX_VALUE,
            text = "Size of BACKUP_FOLDER, and of BACKUP_REPOSITORY, above which the oldest backups are deleted; "
                    + "0 = no limit")
    public long maxBytes;

    @Setting(
            name = "BACKUP_POSTGRES",
            label = "METHOD",
            words = {"dump", "pgbackrest", "external"},
            text = "How PostgreSQL is backed up: by a full dump each time, by pgBackRest into BACKUP_FOLDER, or by an "
                    + "external pgBackRest whose repository is only read")
    private String postgres = "dump";

    @Setting(name = "BACKUP_PGBACKREST_FILE", text = "pgBackRest's configuration file; default: its own")
    private Path pgBackRestFile;

    @Setting(
            name = "BACKUP_BASE_INTERVAL_S",
            text = "Time between pgBackRest's base backups. The first of a month is full, the others are incremental")
    public int baseIntervalS = 86_400;

    @Setting(
            name = "BACKUP_WAL_TIMEOUT_S",
            max = 86_400,
            text = "How long a backup waits for its WAL to be archived; must exceed PostgreSQL's archive_timeout")
    public int walTimeoutS = 180;

    @Setting(
            name = "BACKUP_REPOSITORY",
            text = "Where restic keeps an encrypted copy of each backup: sftp:USER@HOST:/PATH, s3:https://HOST/BUCKET "
                    + "(with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in the environment), or a folder. Not set: "
                    + "backups are only in BACKUP_FOLDER")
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

    public boolean usesPgBackRest() {
        return !"dump".equals(postgres);
    }

    public boolean isRepositoryExternal() {
        return "external".equals(postgres);
    }

    /** Returns pgBackRest's configuration file, or null for its default. */
    public Path pgBackRestConfig(final DataSettings data) {
        return pgBackRestFile == null ? null : data.resolve(pgBackRestFile);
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
