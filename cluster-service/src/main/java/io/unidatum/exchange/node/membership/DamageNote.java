package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records a damaged file that the start-up checks would not examine, so that the node's next start can repair it.
 *
 * <p>The note is kept even while it names no file, because it also reveals a rollback: the previous release deletes it
 * when it starts, and then writes to Aeron's files without updating our checksums.
 */
public final class DamageNote {
    private static final String NAME = "damaged";
    private static final String HEADING = "# Keep this file. If the node finds a damaged file, it names it below.\n";

    private DamageNote() {}

    /** Records the path of a damaged file. */
    public static void write(final LocalMember self, final Path file) {
        Unchecked.run(() -> replace(self, HEADING + file));
    }

    /** The damaged segment file that the note names, if any. */
    static Optional<Path> damagedFile(final LocalMember self) throws IOException {
        final String file = read(self).replace(HEADING, "");
        // An older build's note may contain garbage after a power cut.
        return file.endsWith(".rec") && file.indexOf(0) < 0 ? Optional.of(Path.of(file)) : Optional.empty();
    }

    /** Whether only builds that maintain the checksums have run since {@link #seal}. */
    static boolean isSealed(final LocalMember self) throws IOException {
        return read(self).startsWith(HEADING);
    }

    /** Records that all files have their checksums, and that none is known to be damaged. */
    static void seal(final LocalMember self) throws IOException {
        if (!read(self).equals(HEADING)) {
            replace(self, HEADING);
        }
    }

    static void delete(final LocalMember self) throws IOException {
        if (Files.deleteIfExists(self.dataDir().resolve(NAME))) {
            DurableFiles.flush(self.dataDir());
        }
    }

    private static String read(final LocalMember self) throws IOException {
        final Path note = self.dataDir().resolve(NAME);
        return Files.exists(note) ? new String(Files.readAllBytes(note), StandardCharsets.UTF_8) : "";
    }

    private static void replace(final LocalMember self, final String text) throws IOException {
        DurableFiles.replace(self.dataDir().resolve(NAME), text.getBytes(StandardCharsets.UTF_8));
    }
}
