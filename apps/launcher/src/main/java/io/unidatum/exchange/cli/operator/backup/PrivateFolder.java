package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** A folder for decrypted data. */
final class PrivateFolder {
    private PrivateFolder() {}

    /** Creates a folder that only its owner can enter. One that has files is refused, to protect live data. */
    static void create(final Path folder) throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(folder)) {
            if (files.findAny().isPresent()) {
                throw new UserError(folder + " is not empty: name a new folder");
            }
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
}
