package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.Setting;
import java.util.List;
import java.util.Optional;

/** Settings for the address of the scheduled backups. Read-only after parsing. */
public final class BackupStatusSettings extends SettingGroup {
    @Setting(
            name = "BACKUP_STATUS",
            label = "HOST:PORT",
            allowed = "HOST:PORT, or none",
            text = "Where `backups` serves /health, for `status` and `upgrade`. Not set: on this machine. "
                    + "`none`: backups are made and watched by other means")
    private OptionalEndpoints backups;

    /** Returns the host:port of each process that makes backups; empty if the setting is missing. */
    public Optional<List<String>> endpoints() {
        return Optional.ofNullable(backups).map(OptionalEndpoints::all);
    }
}
