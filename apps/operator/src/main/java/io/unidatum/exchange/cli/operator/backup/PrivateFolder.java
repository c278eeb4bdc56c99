package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** A folder for decrypted data. */
final class PrivateFolder {
    private PrivateFolder() {}

    /** Creates a folder that only its owner can enter. One that has files is refused, to protect live data. */
    static void create(final Path folder) throws IOException {
        if (Files.isRegularFile(folder)) {
            throw new UserError(folder + " is a file: name a new folder");
        }
        Files.createDirectories(folder);
        if (!entries(folder).isEmpty()) {
            throw new UserError(folder + " is not empty: name a new folder");
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }

    /** Creates a file that only its owner can read, and its folder if necessary. */
    static void createFile(final Path file) throws IOException {
        final Path folder = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) {
            create(folder);
        }
        Files.createFile(file, DumpBackups.OWNER_ONLY);
    }

    /** Deletes what is in a folder. The folder stays, because it may be a mount point. */
    static void clear(final Path folder) throws IOException {
        entries(folder).forEach(file -> IoUtil.delete(file.toFile(), false));
    }

    static List<Path> entries(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
