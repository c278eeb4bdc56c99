package io.unidatum.exchange.cli.devnet;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange decoin-devnet}: the development DeCoin node. */
@Command(
        name = "decoin-devnet",
        description = "Runs a development DeCoin node. For development and tests only: anybody can create DEC on it.")
public final class DecoinDevnetCommand extends DataCommand {
    @Mixin
    private BindSettings network;

    @Mixin
    private final ComponentSettings<DecoinDevnetContext> devnet = new ComponentSettings<>(new DecoinDevnetContext());

    @Override
    public Integer call() {
        return Serving.until("decoin-devnet", data, serving -> DecoinDevnet.launch(context()));
    }

    private DecoinDevnetContext context() {
        final DecoinDevnetContext ctx = devnet.get();
        ctx.host = network.bindHost;

        if (ctx.directory != null) {
            ctx.dataFile = chainFile(data.resolve(ctx.directory));
        }
        return ctx;
    }

    private static Path chainFile(final Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (final IOException ex) {
            throw new UserError("DECOIN_DEVNET_DIR=" + folder + " cannot be written");
        }
        return folder.resolve("chain");
    }
}
