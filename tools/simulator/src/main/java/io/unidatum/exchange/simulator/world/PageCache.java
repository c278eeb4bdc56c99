package io.unidatum.exchange.simulator.world;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.agrona.CloseHelper;

/**
 * Tracks the unflushed contents of a machine's files. It outlives a process, but not a power cut. Creating, renaming
 * and deleting a file count as durable at once.
 */
public final class PageCache {
    /** Keyed by inode, so that a file can be renamed. */
    private final Map<Object, CachedFile> files = new LinkedHashMap<>();

    private Path folder;

    PageCache() {}

    /** Tracks the files below a folder, and keeps them open until {@link #flushAll()} or a power cut. */
    public void track(final Path dataFolder) {
        folder = dataFolder;
    }

    /** Makes everything durable. No process may be running on the machine. */
    public void flushAll() {
        CloseHelper.closeAll(files.values());
        files.clear();
    }

    void losePower(final SplittableRandom random) {
        files.values().forEach(file -> Unchecked.run(() -> file.losePower(random)));
        flushAll();
    }

    /** Returns the cache entry for a file, or null if the file is not tracked. */
    CachedFile find(final Path path) throws IOException {
        if (folder == null || !path.startsWith(folder) || !Files.isRegularFile(path)) {
            return null;
        }
        final Object inode =
                Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        if (!files.containsKey(inode)) {
            files.put(inode, new CachedFile(path));
        }
        return files.get(inode);
    }
}
