package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.SecretFile;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the key of the backups, and beside it the operator's confirmation that the key has a copy elsewhere.
 * The confirmation is a hash of the key, so it does not hold for another key.
 */
public record BackupKey(Path file) {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackupKey.class);
    private static final String SETTING = "BACKUP_KEY_FILE";
    private static final int KEY_BYTES = 32;

    public Path confirmationFile() {
        return file.resolveSibling(file.getFileName() + ".confirmed");
    }

    /** Returns what the operator must do, or empty if a copy of this key has been confirmed. */
    public Optional<String> missingConfirmation(final String key) {
        return isConfirmed(key)
                ? Optional.empty()
                : Optional.of("no copy of the key " + file + " is confirmed, and backups are unreadable without the "
                        + "key: copy it elsewhere, and run 'exchange backup-key --confirm COPY'");
    }

    /**
     * Fails if the key is missing although it has been in use. A new key would hide that loss.
     *
     * @param folders the folders that may have backups.
     */
    public void requireNotLost(final List<Path> folders) {
        if (Files.exists(file)) {
            return;
        }
        for (final Path folder : folders) {
            try {
                if (new BackupFolder(folder).hasEncryptedBackups()) {
                    throw lost(folder + " has encrypted backups");
                }
            } catch (final IOException ex) {
                throw lost(folder + " may have encrypted backups (" + Backups.reason(ex) + ")");
            }
        }
        if (Files.exists(confirmationFile())) {
            throw lost("a copy of it was confirmed");
        }
    }

    /** Returns the error for a missing key of which there is the given evidence. */
    public UserError lost(final String evidence) {
        return new UserError(SETTING + ": the key " + file + " is missing, but " + evidence
                + ": bring the key's copy back. 'exchange manual backup#encryption' says how to start with a new key");
    }

    /** Creates the key if there has never been one for these folders. */
    void createIfFirst(final List<Path> folders) {
        requireNotLost(folders);
        if (Files.exists(file)) {
            return;
        }
        final Path draft = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid());
        SecretFile.readOrCreate(draft, SETTING, KEY_BYTES);
        try {
            publish(draft);
        } catch (final IOException ex) {
            throw new UserError(SETTING + ": the file " + file + " cannot be written");
        }
    }

    /** Never replaces a key, with which another command may already be writing a backup. */
    private void publish(final Path draft) throws IOException {
        try {
            Files.move(draft, file);
            DurableFiles.flush(file.getParent());
            LOGGER.warn("created the key {}: keep a copy elsewhere, because backups are unreadable without it", file);
        } catch (final FileAlreadyExistsException ex) {
            Files.delete(draft);
        }
    }

    void confirm(final String key) {
        SecretFile.write(confirmationFile(), SETTING, fingerprint(key) + "\n");
    }

    private boolean isConfirmed(final String key) {
        try {
            return Files.readString(confirmationFile()).strip().equals(fingerprint(key));
        } catch (final IOException ex) {
            return false;
        }
    }

    private static String fingerprint(final String key) {
        return HexFormat.of().formatHex(Sha256.of(key.getBytes(StandardCharsets.UTF_8)));
    }
}
