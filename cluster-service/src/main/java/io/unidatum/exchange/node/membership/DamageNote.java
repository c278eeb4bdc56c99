package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** How a running node tells its next start of a damaged file that the start would not look at. */
public final class DamageNote {
    private static final String NAME = "damaged";

    private DamageNote() {}

    /** Writes the note. If it is lost, the damage is found again. */
    public static void write(final LocalMember self, final Path file) {
        Unchecked.run(() -> Files.writeString(self.dataDir().resolve(NAME), file.toString()));
    }

    /** Reads the note and deletes it. */
    static Optional<Path> take(final LocalMember self) throws IOException {
        final Path note = self.dataDir().resolve(NAME);
        if (!Files.exists(note)) {
            return Optional.empty();
        }
        final String file = new String(Files.readAllBytes(note), StandardCharsets.UTF_8);
        Files.delete(note);
        // A power cut may have left anything in it.
        return file.endsWith(".rec") && file.indexOf(0) < 0 ? Optional.of(Path.of(file)) : Optional.empty();
    }
}
