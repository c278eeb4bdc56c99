package io.unidatum.exchange.cli.embedded;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code postmaster.pid}, which a killed server leaves behind. PostgreSQL refuses to start if the file is
 * empty, or if any process of the same user has the pid in it. Both can happen after a reboot.
 */
final class PostgresLockFile {
    private PostgresLockFile() {}

    /**
     * Removes the file from a data folder, unless the server that wrote it still runs.
     *
     * @throws UserError if the file cannot be read or removed.
     */
    static void removeIfStale(final Path data) {
        final Path file = data.resolve("postmaster.pid");
        if (!Files.exists(file)) {
            return;
        }
        try {
            // This encoding accepts whatever bytes a power failure has left.
            final String pid = Files.readString(file, StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("");
            // A server in single-user mode writes a minus before its pid.
            if (!pid.matches("-?[0-9]+") || !worksIn(pid.replace("-", ""), data)) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException ex) {
            throw new UserError("the file " + file + " cannot be removed: remove it if no PostgreSQL runs there");
        }
    }

    /** A server makes its data folder its working folder before it writes the file. */
    private static boolean worksIn(final String pid, final Path data) {
        try {
            return Files.isSameFile(Path.of("/proc", pid, "cwd"), data);
        } catch (final IOException ex) {
            // The process has ended, or it belongs to another user.
            return false;
        }
    }
}
