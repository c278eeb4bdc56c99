package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The free space on the file system of a folder. Without enough of it, the processes would fail one by one, and might
 * not even be able to log why.
 */
record FreeSpace(Path folder, long bytes) {
    private static final long MIB = 1L << 20;
    private static final long NEEDED_MIB = 1_024;

    /** Measures the space of a folder, which need not exist yet. */
    static FreeSpace of(final Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        final File file = existing.toFile();
        // A file system without a limit reports a size of zero.
        return new FreeSpace(folder, file.getTotalSpace() == 0 ? Long.MAX_VALUE : file.getUsableSpace());
    }

    boolean isEnough() {
        return bytes >= NEEDED_MIB * MIB;
    }

    /**
     * Checks that there is enough space.
     *
     * @param setting the setting that names the folder.
     * @throws UserError if there is not.
     */
    void require(final String setting) {
        if (!isEnough()) {
            throw new UserError(
                    setting + "=" + shortage() + ": make room, or set " + setting + " to a folder on another disk");
        }
    }

    String shortage() {
        return folder + " has " + bytes / MIB + " MiB free, and 'run' needs " + NEEDED_MIB;
    }
}
