package io.unidatum.exchange.cli.running;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Stores the settings of a running exchange in its data folder, so that other commands can connect to it. */
public final class RunningSettings {
    private RunningSettings() {}

    /** Adds the settings of the exchange in the data folder, if one runs there. */
    public static SettingSource add(final SettingSource source) {
        final Path file = new LocalDataFolder(source.dataDir()).settings();
        if (!Files.isReadable(file)) {
            return source;
        }
        final Map<String, String> values = new HashMap<>();
        try {
            for (final String line : Files.readAllLines(file)) {
                final int equals = line.indexOf('=');
                if (equals > 0) {
                    values.put(line.substring(0, equals), line.substring(equals + 1));
                }
            }
        } catch (final IOException ex) {
            return source;
        }
        return source.withRunning(values);
    }

    /** Writes the settings at start-up. They must not include secrets. */
    public static void write(final LocalDataFolder folder, final Map<String, String> settings) {
        try {
            Files.writeString(
                    folder.settings(),
                    new TreeMap<>(settings)
                            .entrySet().stream()
                                    .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                                    .collect(Collectors.joining()));
        } catch (final IOException ex) {
            throw new UserError("the file " + folder.settings() + " cannot be written");
        }
    }

    /** Deletes the settings file after the exchange has stopped. */
    public static void delete(final LocalDataFolder folder) {
        try {
            Files.deleteIfExists(folder.settings());
        } catch (final IOException ex) {
            throw new UserError("the file " + folder.settings() + " cannot be removed");
        }
    }
}
