package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.NodeBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * One backup: a folder with a node's files, and beside it the restore point or dump of PostgreSQL that preceded them.
 * Each part appears only once it has been checked, and a backup with both is a pair.
 *
 * @param nodes the folder, which is missing if that part failed.
 */
record StoredBackup(Path nodes) implements Generations.Member {
    @Override
    public Instant time() {
        return NodeBackup.timeOf(nodes.getFileName().toString());
    }

    Path pointFile() {
        return sibling(".restore-point");
    }

    /** The plaintext dump that earlier releases could write. */
    Path dumpFile() {
        return sibling(".postgres");
    }

    Path encryptedDumpFile() {
        return sibling(".postgres" + BackupCipher.SUFFIX);
    }

    /** The SHA-256 of the unencrypted dump, in hex. Backups of version 0.5.0 and earlier have none. */
    Path dumpHashFile() {
        return sibling(".postgres.sha256");
    }

    /** The report of a clean rehearsal. */
    Path rehearsalFile() {
        return sibling(".rehearsed");
    }

    @Override
    public boolean hasNodes() {
        return Files.exists(nodes.resolve(BackupManifest.FILE));
    }

    @Override
    public boolean hasDatabase() {
        return Stream.of(pointFile(), dumpFile(), encryptedDumpFile()).anyMatch(Files::exists);
    }

    @Override
    public boolean isRehearsed() {
        return isPair() && Files.exists(rehearsalFile());
    }

    boolean isEncrypted() {
        return Stream.of(pointFile(), encryptedDumpFile(), nodes.resolve("cluster/recording.log" + BackupCipher.SUFFIX))
                .anyMatch(Files::exists);
    }

    Optional<RestorePoint> point() throws IOException {
        return Files.exists(pointFile()) ? Optional.of(RestorePoint.read(pointFile())) : Optional.empty();
    }

    /** Returns the parts that exist. */
    List<Path> files() {
        return Stream.of(nodes, pointFile(), dumpFile(), encryptedDumpFile(), dumpHashFile(), rehearsalFile())
                .filter(Files::exists)
                .toList();
    }

    void delete() throws IOException {
        // The manifest goes first, so that a partly deleted folder does not count as a backup.
        Files.deleteIfExists(nodes.resolve(BackupManifest.FILE));
        files().forEach(file -> IoUtil.delete(file.toFile(), false));
    }

    private Path sibling(final String suffix) {
        return nodes.resolveSibling(nodes.getFileName() + suffix);
    }
}
