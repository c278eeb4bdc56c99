package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.settings.NeedsAllCommands;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.cli.settings.SettingTable;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code exchange config}: all settings. */
@Command(
        name = "config",
        description = "Shows every setting, its value, and where the value comes from. Secrets are hidden.")
public final class ConfigCommand extends BaseCommand implements NeedsAllCommands {
    @Option(names = "--markdown", description = "Print the manual's page on configuration instead.")
    private boolean markdown;

    @Option(names = "--example", description = "Print .env.exchange.example instead.")
    private boolean example;

    private final SettingSource source;

    public ConfigCommand(final SettingSource source) {
        this.source = source;
    }

    @Override
    public Integer call() {
        final PrintWriter out = out();
        final CommandLine root = spec.root().commandLine();
        if (markdown) {
            out.print(SettingTable.of(root).markdown());
        } else if (example) {
            out.print(SettingTable.of(root).example());
        } else {
            out.print(SettingTable.of(root).values(source));
        }
        out.flush();
        return 0;
    }
}
