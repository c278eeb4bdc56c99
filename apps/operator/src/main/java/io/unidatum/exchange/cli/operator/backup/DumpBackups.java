package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.time.Instant;
import java.util.HexFormat;

/** Dumps the whole database each time, for a small one or a server whose files are out of reach. */
final class DumpBackups implements DatabaseBackups {
    /** The dump contains personal data and password hashes, so only its owner may read it. */
    static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final PostgresDump dump;
    private final BackupCipher cipher;
    private final Path plain;
    private final Path encrypted;

    DumpBackups(final PostgresDump dump, final Path folder, final BackupCipher cipher) {
        this.dump = dump;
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
            dump.write(plain);
            final String hash = hashOf(Files.newInputStream(plain), OutputStream.nullOutputStream());
            cipher.encrypt(plain, encrypted);
            Files.delete(plain);
            return backup -> store(hash, backup);
        } catch (final IOException | InterruptedException | RuntimeException ex) {
            deleteUnfinished();
            throw ex;
        }
    }

    @Override
    public Result markRestorePoint() {
        return null;
    }

    /** Copies a dump, closes its stream, and returns the text for its {@link StoredBackup#dumpHashFile}. */
    static String hashOf(final InputStream dump, final OutputStream copy) throws IOException {
        try (DigestInputStream in = new DigestInputStream(dump, Sha256.digest())) {
            in.transferTo(copy);
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }

    /** The hash comes first, because the dump makes the backup a pair. */
    private void store(final String hash, final StoredBackup backup) throws IOException {
        DurableFiles.replace(backup.dumpHashFile(), (hash + "\n").getBytes(StandardCharsets.US_ASCII));
        DurableFiles.move(encrypted, backup.encryptedDumpFile());
    }

    private void deleteUnfinished() throws IOException {
        Files.deleteIfExists(plain);
        Files.deleteIfExists(encrypted);
    }
}
