package io.unidatum.exchange.node.backup;

import io.unidatum.exchange.node.membership.RestoreMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores node data folders from a backup. All nodes must be restored from the same backup; they then elect a leader
 * and continue from the end of its log. Methods block; not thread safe.
 */
public final class BackupRestore {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackupRestore.class);

    private final Path backup;
    private final BackupManifest manifest;
    private final BackupCipher cipher;

    /**
     * Opens a backup.
     *
     * @param cipher null if there is no key, which only the plaintext backups of earlier releases do without.
     * @throws BackupException if the folder has no readable manifest.
     */
    public BackupRestore(final Path backup, final BackupCipher cipher) {
        this.backup = backup;
        this.cipher = cipher;
        manifest = BackupManifest.read(backup);
    }

    public BackupManifest manifest() {
        return manifest;
    }

    /**
     * Reads all files of the backup and compares them with the manifest.
     *
     * @throws BackupException if a file is missing, modified or unexpected.
     */
    public void verify() {
        requireKey();
        try {
            for (final Map.Entry<String, String> file : manifest.files().entrySet()) {
                if (!Files.exists(storedFile(file.getKey()))) {
                    throw damaged(file.getKey() + " is missing");
                }
                if (!HashedFiles.hash(open(file.getKey())).equals(file.getValue())) {
                    throw damaged(file.getKey() + " was changed");
                }
            }
            if (HashedFiles.list(backup).size() > manifest.files().size() + 1) {
                throw damaged("it has files that do not belong to it");
            }
        } catch (final IOException ex) {
            throw new BackupException("the backup " + backup + " cannot be read: " + ex);
        }
    }

    /**
     * Restores one node's data folder, verifying each file as it is copied.
     *
     * @param nodeDir the folder of a stopped node; it must be absent or empty.
     * @throws BackupException if the folder is not empty, or a file is damaged or cannot be written.
     */
    public void restore(final Path nodeDir) {
        requireKey();
        try {
            if (Files.exists(nodeDir) && !isEmpty(nodeDir)) {
                throw new BackupException(nodeDir + " is not empty: stop the node, move its folder away (it may "
                        + "have what the backup lacks), and restore again");
            }
            RestoreMark.write(nodeDir, manifest.logPosition(), false);
            for (final String file : manifest.files().keySet()) {
                extract(file, nodeDir);
            }
            LOGGER.info("restored: folder={} sequence={}", nodeDir, manifest.sequence());
        } catch (final IOException ex) {
            throw new BackupException(nodeDir + " cannot be restored: " + ex);
        }
    }

    private static boolean isEmpty(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    /** Restores and verifies one file, and returns its path. */
    Path extract(final String file, final Path nodeDir) throws IOException {
        final Path target = nodeDir.resolve(file).normalize();
        if (!target.startsWith(nodeDir.normalize())) {
            throw damaged(file + " is outside a node's folder");
        }
        if (!HashedFiles.copy(open(file), target).equals(manifest.files().get(file))) {
            throw new BackupException(
                    "the backup's file " + file + " is damaged: delete " + nodeDir + " and restore another backup");
        }
        return target;
    }

    boolean isEncrypted() {
        return manifest.format() == BackupManifest.ENCRYPTED_FORMAT;
    }

    Path storedFile(final String file) {
        return backup.resolve(isEncrypted() ? file + BackupCipher.SUFFIX : file);
    }

    /**
     * Throws a {@link BackupKeyException} if the key is missing or opens no file at all. If only some files fail,
     * they are damaged.
     */
    public void requireKey() {
        if (!isEncrypted()) {
            return;
        }
        if (cipher == null) {
            throw new BackupKeyException("the backup " + backup + " is encrypted: set BACKUP_KEY_FILE to its key");
        }
        final List<Path> files = manifest.files().keySet().stream()
                .map(this::storedFile)
                .filter(file -> Files.isReadable(file) && file.toFile().length() > 0)
                .toList();
        if (!files.isEmpty() && files.stream().noneMatch(this::opens)) {
            throw new BackupKeyException("BACKUP_KEY_FILE is not the key that encrypted " + backup);
        }
    }

    private boolean opens(final Path file) {
        try {
            cipher.open(file).close();
            return true;
        } catch (final IOException ex) {
            return false;
        }
    }

    private InputStream open(final String file) throws IOException {
        return isEncrypted() ? cipher.open(storedFile(file)) : Files.newInputStream(storedFile(file));
    }

    private BackupException damaged(final String reason) {
        return new BackupException("the backup " + backup + " is damaged, use another one: " + reason);
    }
}
