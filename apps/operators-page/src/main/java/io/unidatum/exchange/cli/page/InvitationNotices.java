package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells the page about the invitations that {@code exchange desk --invite} has made, even while the page is stopped.
 * The page thus stays the only writer of its users and its audit log.
 *
 * <p>A notice is an empty file whose name says everything, so the page can read it whichever user has created it. A
 * notice grants nothing, and needs no signature.
 */
record InvitationNotices(Path folder) {
    private static final String PREFIX = "invited_";

    void post(final Invitation invitation) {
        try {
            Files.write(folder.resolve(PREFIX + invitation.text().replace(' ', '_')), new byte[0]);
            DurableFiles.flush(folder);
        } catch (final IOException ex) {
            throw new UserError("nobody is invited, because " + folder + " cannot be written: run this on the host of"
                    + " the operators' page, with its DATA_DIR, after its first start");
        }
    }

    /** Passes on each notice, oldest first, and then deletes it. */
    void drain(final Consumer<Invitation> handler) {
        try (Stream<Path> files = Files.list(folder)) {
            final List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(PREFIX))
                    .sorted()
                    .toList();
            for (final String name : names) {
                handler.accept(Invitation.parse(name.substring(PREFIX.length()).replace('_', ' ')));
                Files.delete(folder.resolve(name));
                DurableFiles.flush(folder);
            }
        } catch (final IOException ex) {
            throw new UserError("the invitations in " + folder + " cannot be read: " + ex.getMessage());
        }
    }
}
