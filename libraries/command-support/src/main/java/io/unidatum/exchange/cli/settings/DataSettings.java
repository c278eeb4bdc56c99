package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.settings.Secret;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.Optional;

/** Settings for the data folder and logging, which the commands share. Read-only after parsing. */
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

    /** Returns the absolute form of a path, replacing a leading {@code DATA_DIR} with the data folder. */
    public Path resolve(final Path path) {
        return resolve(dataDir(), path);
    }

    public static Path resolve(final Path dataDir, final Path path) {
        if (!path.isAbsolute() && path.getName(0).toString().equals("DATA_DIR")) {
            return path.getNameCount() == 1
                    ? dataDir
                    : dataDir.resolve(path.subpath(1, path.getNameCount())).normalize();
        }
        return path.toAbsolutePath().normalize();
    }

    /**
     * Returns the given secret if it is set, otherwise the content of its file, or empty if neither exists.
     *
     * @throws UserError if the file cannot be read or is empty.
     */
    Optional<String> secret(final Secret given, final Path file, final String fileSetting) {
        return given != null ? Optional.of(given.value()) : SecretFile.read(resolve(file), fileSetting);
    }

    /** Resolves the certificate and key files of a port. TLS is disabled if they are null. */
    public TlsFiles tls(final Path certFile, final Path keyFile) {
        return new TlsFiles(resolveOrEmpty(certFile), resolveOrEmpty(keyFile));
    }

    /** Resolves an optional path. Returns an empty string for null. */
    String resolveOrEmpty(final Path path) {
        return path == null ? "" : resolve(path).toString();
    }
}
