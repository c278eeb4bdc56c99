package io.unidatum.exchange.cli.prepare;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.operator.deploy.ClassArchiveCommand;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.settings.NeedsAllCommands;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import picocli.CommandLine.Command;

/** {@code exchange train-all}: like {@code train}, but also loads the development DeCoin node's classes. */
@Command(
        name = "train-all",
        hidden = true,
        description = "Part of the build: as train, for the laboratory's processes.")
public final class TrainAllCommand extends BaseCommand implements NeedsAllCommands {
    @Override
    public Integer call() throws Exception {
        final DecoinDevnetContext ctx = new DecoinDevnetContext();
        ctx.port = 0;
        try (DecoinDevnet devnet = DecoinDevnet.launch(ctx)) {
            Health.get(devnet.url() + "/health");
            return new ClassArchiveCommand(spec).call();
        }
    }
}
