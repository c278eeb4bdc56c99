package io.unidatum.exchange.node.backup;

import io.unidatum.exchange.node.membership.RestoreMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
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

    /**
     * Opens a backup.
     *
     * @throws BackupException if the folder has no readable manifest.
     */
    public BackupRestore(final Path backup) {
        this.backup = backup;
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
        try {
            final Map<String, String> found = new TreeMap<>();
            for (final Path file : HashedFiles.list(backup)) {
                if (!file.toString().equals(BackupManifest.FILE)) {
                    found.put(file.toString(), HashedFiles.hash(backup.resolve(file)));
                }
            }
            if (!found.equals(manifest.files())) {
                throw new BackupException("the backup " + backup + " is damaged, use another one: "
                        + firstDifference(found, manifest.files()));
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
        try {
            if (Files.exists(nodeDir) && !isEmpty(nodeDir)) {
                throw new BackupException(nodeDir + " is not empty: stop the node, move its folder away (it may "
                        + "have what the backup lacks), and restore again");
            }
            RestoreMark.write(nodeDir, manifest.logPosition());
            for (final Map.Entry<String, String> file : manifest.files().entrySet()) {
                final String hash = HashedFiles.copy(backup.resolve(file.getKey()), nodeDir.resolve(file.getKey()));
                if (!hash.equals(file.getValue())) {
                    throw new BackupException("the backup's file " + file.getKey() + " is damaged: delete " + nodeDir
                            + " and restore another backup");
                }
            }
            LOGGER.info("restored: folder={} sequence={}", nodeDir, manifest.sequence());
        } catch (final IOException ex) {
            throw new BackupException(nodeDir + " cannot be written: " + ex);
        }
    }

    private static boolean isEmpty(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private static String firstDifference(final Map<String, String> found, final Map<String, String> expected) {
        for (final Map.Entry<String, String> file : expected.entrySet()) {
            if (!file.getValue().equals(found.get(file.getKey()))) {
                return file.getKey() + (found.containsKey(file.getKey()) ? " was changed" : " is missing");
            }
        }
        return "it has files that do not belong to it";
    }
}
