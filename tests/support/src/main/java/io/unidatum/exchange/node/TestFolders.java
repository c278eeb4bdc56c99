package io.unidatum.exchange.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Temporary folders for nodes and databases: in memory if there is room, since a disk takes milliseconds to sync. */
public final class TestFolders {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long ROOM_BYTES = 8L << 30;

    private TestFolders() {}

    /**
     * Makes one.
     *
     * @param name that its own begins with.
     * @return the folder, to be deleted by who asked for it.
     * @throws IOException if it cannot be made.
     */
    public static Path create(final String name) throws IOException {
        return Files.isWritable(MEMORY) && Files.getFileStore(MEMORY).getUsableSpace() > ROOM_BYTES
                ? Files.createTempDirectory(MEMORY, name)
                : Files.createTempDirectory(name);
    }
}
