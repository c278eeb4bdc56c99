package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a node's folder while it receives a copy of another member's data. A marker file indicates that the copy is
 * unfinished, and the node's old data stays in {@code replaced/} for as long as the marker exists. A crash may
 * interrupt any step.
 */
final class CopyFolder {
    private static final Logger LOGGER = LoggerFactory.getLogger(CopyFolder.class);

    private final LocalMember self;
    private final List<Path> folders;
    private final Path marker;
    private final Path replaced;

    CopyFolder(final LocalMember self) {
        this.self = self;
        folders = List.of(self.archiveDir(), self.clusterDir());
        marker = self.dataDir().resolve("joining");
        replaced = self.dataDir().resolve("replaced");
    }

    /** Cleans up after a crash: deletes an unfinished copy, or the old data that a finished one has replaced. */
    void recover() throws IOException {
        if (Files.exists(marker)) {
            LOGGER.info("an earlier copy of another member's data was not finished: starting again");
            empty();
            if (!hasOldData()) {
                finish();
            }
        } else {
            IoUtil.delete(replaced.toFile(), false);
        }
    }

    /** Moves the node's data out of the way. The archive must not be running. */
    void setAside() throws IOException {
        Files.createDirectories(replaced);
        DurableFiles.flush(self.dataDir());
        begin();
        empty();
    }

    /** Whether data has been set aside and not yet replaced. */
    boolean hasOldData() {
        return Files.exists(replaced);
    }

    Path oldData() {
        return replaced;
    }

    void begin() throws IOException {
        Files.writeString(marker, "a copy of another member's data is being made\n");
        DurableFiles.flush(self.dataDir());
    }

    /** Makes a verified copy durable, at any sync level, and then deletes the old data. */
    void finish() throws IOException {
        for (final Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                DurableFiles.flush(files.toArray(Path[]::new));
            }
            DurableFiles.flush(folder);
        }
        DurableFiles.flush(self.dataDir());
        Files.delete(marker);
        DurableFiles.flush(self.dataDir());
        IoUtil.delete(replaced.toFile(), false);
    }

    private void empty() throws IOException {
        for (final Path folder : folders) {
            final Path aside = replaced.resolve(folder.getFileName());
            if (hasOldData() && !Files.exists(aside)) {
                Files.move(folder, aside, StandardCopyOption.ATOMIC_MOVE);
                DurableFiles.flush(replaced, self.dataDir());
            } else {
                IoUtil.delete(folder.toFile(), false);
            }
            Files.createDirectories(folder);
        }
        DamageNote.delete(self);
    }
}
