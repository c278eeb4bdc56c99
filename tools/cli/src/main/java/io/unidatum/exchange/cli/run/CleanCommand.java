package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.settings.DataCommand;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code exchange clean}: erases the state of the local exchange. */
@Command(
        name = "clean",
        description = {
            "Erases DATA_DIR, with all orders, balances, keys and logs of the exchange.",
            "Refuses while the exchange runs, and if the folder does not belong to one."
        })
public final class CleanCommand extends DataCommand {
    @Option(
            names = "--production",
            description = "Also erase an exchange without test accounts. Its DEC is lost with the custody seed.")
    private boolean production;

    @Override
    public Integer call() {
        final LocalDataFolder folder = new LocalDataFolder(data.dataDir());
        if (!Files.exists(folder.root())) {
            out().println("There is nothing to erase in " + folder.root());
            return 0;
        }
        final var living = PidFile.read(folder.pidFile()).liveProcesses();
        if (!living.isEmpty()) {
            throw new UserError("an exchange runs in " + folder.root() + " (" + String.join(", ", living.keySet())
                    + "): stop it first with 'exchange down'");
        }
        if (folder.isProduction() && !production) {
            throw new UserError("the exchange in " + folder.root() + " has no test accounts, so it may be a real one. "
                    + "'clean' would erase its accounts, orders and "
                    + "ledger, the custody seed, which is its DEC, and "
                    + "the operator's key. If you want that: make -f "
                    + "Makefile.exchange clean ERASE=production");
        }
        new RunFolder(folder).erase();
        out().println("Erased " + folder.root());
        return 0;
    }
}
