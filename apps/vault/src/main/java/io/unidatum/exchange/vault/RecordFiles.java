package io.unidatum.exchange.vault;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.ExclusiveFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The vault's file, and the files beside it.
 *
 * @param file the record of signed payments, {@code VAULT_FILE}.
 */
record RecordFiles(Path file) {
    /** Resolves links, so that two names of one file share their lock. Creates the file's folder. */
    static RecordFiles of(final Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        return new RecordFiles(Files.exists(file) ? file.toRealPath() : file.toAbsolutePath());
    }

    /** A standby's copy of the active vault's record. */
    Path copy() {
        return beside(file, "copy");
    }

    /** Exists on a standby that has taken over, for as long as {@code VAULT_STANDBY} still names it. */
    Path promoted() {
        return beside(file, "promoted");
    }

    /** Holds the identity with which this vault must never sign again, because a standby has taken over. */
    Path fenced() {
        return beside(file, "fenced");
    }

    /** Keeps other vaults and standbys from using these files. */
    ExclusiveFile lock() throws IOException {
        return ExclusiveFile.lock(file, "vault");
    }

    /** Saves a file that is about to be replaced, and returns the path of the saved one. */
    static Path keep(final Path replaced) throws IOException {
        long number = System.currentTimeMillis();
        while (Files.exists(beside(replaced, "replaced-" + number))) {
            number++;
        }
        final Path kept = beside(replaced, "replaced-" + number);
        DurableFiles.replace(kept, Files.readAllBytes(replaced));
        return kept;
    }

    private static Path beside(final Path path, final String extension) {
        return path.resolveSibling(path.getFileName() + "." + extension);
    }
}
