package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where state lives and how much is logged: settings that every command has. Read by picocli; not to be changed
 * afterwards.
 */
public final class DataSettings extends SettingGroup {
    @Setting(name = "DATA_DIR", text = "Folder for state, logs and keys")
    private Path dataDir = Path.of("./data");

    @Setting(
            name = "LOG_LEVEL",
            label = "LEVEL",
            words = {"error", "warn", "info", "debug", "trace"},
            text = "How much to log")
    public String logLevel = "info";

    @Setting(
            name = "LOG_FORMAT",
            label = "FORMAT",
            words = {"text", "json"},
            text = "Format of process logs: text for people, or one JSON object per line")
    private String logFormat = "text";

    /** Absolute path of the data folder. */
    public Path dataDir() {
        return dataDir.toAbsolutePath().normalize();
    }

    public boolean logsJson() {
        return logFormat.equals("json");
    }

    /** The absolute path of a setting, at whose beginning {@code DATA_DIR} stands for the data folder. */
    public Path resolve(final Path path) {
        return resolve(dataDir(), path);
    }

    static Path resolve(final Path dataDir, final Path path) {
        if (!path.isAbsolute() && path.getName(0).toString().equals("DATA_DIR")) {
            return path.getNameCount() == 1
                    ? dataDir
                    : dataDir.resolve(path.subpath(1, path.getNameCount())).normalize();
        }
        return path.toAbsolutePath().normalize();
    }

    /**
     * A secret as it is set, or else from its file; empty if there is neither.
     *
     * @throws UserError if the file cannot be read or is empty.
     */
    Optional<String> secret(final Secret given, final Path file, final String fileSetting) {
        return given != null ? Optional.of(given.value()) : SecretFile.read(resolve(file), fileSetting);
    }

    /** A port's certificate; without files there is no TLS. */
    public TlsFiles tls(final Path certFile, final Path keyFile) {
        return new TlsFiles(resolveOrEmpty(certFile), resolveOrEmpty(keyFile));
    }

    /** The absolute path of a setting that may be null; empty if it is. */
    String resolveOrEmpty(final Path path) {
        return path == null ? "" : resolve(path).toString();
    }
}
