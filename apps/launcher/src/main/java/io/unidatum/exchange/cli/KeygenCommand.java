package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code exchange keygen}: generates a key for a gateway, an adapter or an operator. */
@Command(
        name = "keygen",
        description = {
            "Creates an Ed25519 key in a file that only you can read, and prints its public key.",
            "The cluster accepts it once an operator has given it a role: exchange admin principal ROLE "
                    + "PUBLIC_KEY."
        })
public final class KeygenCommand extends BaseCommand {
    @Parameters(paramLabel = "FILE", description = "The file to create; an existing one is never overwritten.")
    private Path file;

    @Override
    public Integer call() throws IOException {
        if (Files.exists(file)) {
            throw new UserError(file + " already exists: remove it first, or choose another name");
        }
        final Ed25519Key key = Ed25519Key.generate();
        try {
            key.save(file);
        } catch (final IOException ex) {
            throw new UserError(file + " cannot be written");
        }
        out().println(key.publicKeyHex());
        return 0;
    }
}
