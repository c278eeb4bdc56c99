package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.runtime.settings.EndpointList;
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
    private Endpoints backups;

    /** A list of endpoints, or the word {@code none} for an empty one. */
    public record Endpoints(List<String> all) {
        private static final String NONE = "none";

        /** Parses the setting's value. */
        public static Endpoints of(final String text) {
            return new Endpoints(
                    NONE.equals(text) ? List.of() : EndpointList.of(text).all());
        }

        @Override
        public String toString() {
            return all.isEmpty() ? NONE : String.join(",", all);
        }
    }

    /** Returns the host:port of each process that makes backups; empty if the setting is missing. */
    public Optional<List<String>> endpoints() {
        return Optional.ofNullable(backups).map(Endpoints::all);
    }
}
