package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;

/** Dumps the whole database each time, for a small one or a server whose files are out of reach. */
final class DumpBackups implements DatabaseBackups {
    /** The dump contains personal data and password hashes, so only its owner may read it. */
    static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final PostgresSettings postgres;
    private final DataSettings data;
    private final BackupCipher cipher;
    private final Path plain;
    private final Path encrypted;

    /** Creates an instance. {@code cipher} is null if dumps are not encrypted. */
    DumpBackups(
            final PostgresSettings postgres, final DataSettings data, final Path folder, final BackupCipher cipher) {
        this.postgres = postgres;
        this.data = data;
        this.cipher = cipher;
        plain = folder.resolve("postgres.unfinished");
        encrypted = folder.resolve("postgres.unfinished" + BackupCipher.SUFFIX);
    }

    @Override
    public boolean isBaseDue(final Instant now) {
        return true;
    }

    @Override
    public Result takeBase(final Instant now) throws IOException, InterruptedException {
        deleteUnfinished();
        try {
            Files.createFile(plain, OWNER_ONLY);
            PostgresDump.run(postgres, data, "--format=custom", "--file=" + plain);
            if (cipher == null) {
                return backup -> DurableFiles.move(plain, backup.dumpFile());
            }
            cipher.encrypt(plain, encrypted);
            Files.delete(plain);
            return backup -> DurableFiles.move(encrypted, backup.encryptedDumpFile());
        } catch (final IOException | InterruptedException | RuntimeException ex) {
            deleteUnfinished();
            throw ex;
        }
    }

    @Override
    public Result markRestorePoint() {
        return null;
    }

    private void deleteUnfinished() throws IOException {
        Files.deleteIfExists(plain);
        Files.deleteIfExists(encrypted);
    }
}
