package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.settings.NeedsAllCommands;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.ReportsSettings;
import io.unidatum.exchange.cli.settings.SettingCheck;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.cli.settings.SettingTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code exchange config}: prints all settings. */
@Command(
        name = "config",
        description = {
            "Shows every setting, its value, and where the value comes from. Secrets are hidden.",
            "Warns of unknown names, and of settings with which a process would not start."
        })
public final class ConfigCommand extends BaseCommand implements NeedsAllCommands, ReportsSettings {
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
            // Run the checks first, because they compute the defaults that depend on other settings.
            final Map<String, List<String>> problems = problems(root);
            out.print(SettingTable.of(root).values(source));
            out.flush();
            final PrintWriter err = spec.commandLine().getErr();
            source.warnings().forEach(warning -> err.println("Warning: " + warning));
            problems.forEach((problem, processes) ->
                    err.println("Warning: " + String.join(", ", processes) + " would not start here: " + problem));
        }
        out.flush();
        return 0;
    }

    private Map<String, List<String>> problems(final CommandLine root) {
        final Map<String, List<String>> problems = new LinkedHashMap<>();
        root.getSubcommands().forEach((name, command) -> {
            if (command.getCommand() instanceof ProcessCommand) {
                new SettingCheck(source).problem(command, Map.of()).ifPresent(problem -> problems.computeIfAbsent(
                                problem, any -> new ArrayList<>())
                        .add(name));
            }
        });
        return problems;
    }
}
