package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads Ed25519 keys from the files named in settings. */
public final class KeyFile {
    private KeyFile() {}

    /**
     * Loads a key.
     *
     * @throws UserError if there is no key there.
     */
    public static Ed25519Key load(final Path file, final String setting) {
        if (!Files.exists(file)) {
            throw new UserError("there is no key in " + file + ": if it is kept elsewhere, set " + setting
                    + " to its file; if there is none yet, make one with 'exchange keygen " + file
                    + "' and give it its role with 'exchange admin principal'");
        }
        try {
            return Ed25519Key.load(file);
        } catch (final IOException ex) {
            throw new UserError(setting + ": " + ex.getMessage());
        }
    }
}
