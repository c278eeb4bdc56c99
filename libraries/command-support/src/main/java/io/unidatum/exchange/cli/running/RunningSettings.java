package io.unidatum.exchange.cli.running;

import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads the settings that a running exchange has stored in its data folder, so that commands can connect to it. */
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
}
