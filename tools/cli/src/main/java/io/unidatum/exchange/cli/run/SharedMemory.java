package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Chooses the folder for Aeron's buffers. A container has 64 MiB in {@code /dev/shm} by default, and a process crashes
 * if it writes to a mapped file on a full volume.
 */
final class SharedMemory {
    static final String SETTING = "AERON_FOLDER";

    private SharedMemory() {}

    /**
     * Returns the configured folder, or the one for temporary files if the default is too small. The data folder is no
     * substitute, because its path may have accents, which Aeron cannot handle.
     *
     * @param isGiven whether the user has chosen the configured folder.
     * @throws UserError if the configured folder has to be used, and is too small for a start.
     */
    static Path folder(
            final FreeSpace configured,
            final boolean isGiven,
            final FreeSpace temporary,
            final Consumer<String> console) {
        if (!isGiven && !configured.isEnough() && temporary.isEnough()) {
            console.accept("Warning: " + configured.shortage() + ". Aeron's buffers go to " + temporary.folder()
                    + " instead, which can be slower.");
            return temporary.folder();
        }
        configured.check(SETTING, FreeSpace.MINIMUM_BUFFERS_MIB, console);
        return configured.folder();
    }
}
