package io.unidatum.exchange.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates temporary folders for nodes and databases. It uses an in-memory file system if that has enough space, because
 * syncing to a disk takes milliseconds.
 */
public final class TestFolders {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long ROOM_BYTES = 8L << 30;

    private TestFolders() {}

    /**
     * Creates a temporary folder, which the caller must delete.
     *
     * @param name the prefix of the folder's name.
     * @throws IOException if the folder cannot be created.
     */
    public static Path create(final String name) throws IOException {
        return Files.isWritable(MEMORY) && Files.getFileStore(MEMORY).getUsableSpace() > ROOM_BYTES
                ? Files.createTempDirectory(MEMORY, name)
                : Files.createTempDirectory(name);
    }
}
