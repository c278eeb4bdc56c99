package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The free space on the file system of a folder. Without enough of it, the processes would fail one by one, and might
 * not even be able to log why.
 */
record FreeSpace(Path folder, long bytes) {
    /** A first start writes about 75 MiB, and the nodes suspend order entry when less than 256 MiB is left. */
    static final long MINIMUM_DATA_MIB = 384;

    /** An exchange with little load uses less than it needs in the end, but it cannot start with less than this. */
    static final long MINIMUM_BUFFERS_MIB = 128;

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
     * Warns if there is not enough space.
     *
     * @param setting the setting that names the folder.
     * @throws UserError if there is less than the minimum.
     */
    void check(final String setting, final long minimumMib, final Consumer<String> console) {
        final String advice =
                setting + "=" + shortage() + ": make room, or set " + setting + " to a folder on another disk";
        if (bytes < minimumMib * MIB) {
            throw new UserError(advice);
        }
        if (!isEnough()) {
            console.accept("Warning: " + advice);
        }
    }

    String shortage() {
        return folder + " has " + bytes / MIB + " MiB free, and 'run' needs " + NEEDED_MIB;
    }
}
