package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.execution.CommandLines;
import io.unidatum.exchange.cli.operator.admin.AdminCommand;
import io.unidatum.exchange.cli.operator.admin.funds.ReconcileCommand;
import io.unidatum.exchange.cli.operator.backup.BackupCommand;
import io.unidatum.exchange.cli.operator.backup.BackupKeyCommand;
import io.unidatum.exchange.cli.operator.backup.BackupsCommand;
import io.unidatum.exchange.cli.operator.backup.RestoreCommand;
import io.unidatum.exchange.cli.operator.deploy.ClassArchiveCommand;
import io.unidatum.exchange.cli.operator.deploy.PrepareClassesCommand;
import io.unidatum.exchange.cli.operator.deploy.SecretsCommand;
import io.unidatum.exchange.cli.operator.history.HistoryCommand;
import io.unidatum.exchange.cli.operator.journal.JournalCommand;
import io.unidatum.exchange.cli.operator.monitor.MonitorCommand;
import io.unidatum.exchange.cli.operator.preflight.PreflightCommand;
import io.unidatum.exchange.cli.operator.recovery.PromoteCommand;
import io.unidatum.exchange.cli.operator.recovery.SettlementCommand;
import io.unidatum.exchange.cli.operator.settlement.ColdReturnCommand;
import io.unidatum.exchange.cli.operator.settlement.PromoteVaultCommand;
import io.unidatum.exchange.cli.operator.settlement.ProveSettlementCommand;
import io.unidatum.exchange.cli.operator.settlement.TestDecoinCommand;
import io.unidatum.exchange.cli.operator.settlement.TestNetworkCommand;
import io.unidatum.exchange.cli.operator.shell.DatabaseShellCommand;
import io.unidatum.exchange.cli.operator.shell.RedisShellCommand;
import io.unidatum.exchange.cli.operator.status.HealthCommand;
import io.unidatum.exchange.cli.operator.status.StatusCommand;
import io.unidatum.exchange.cli.operator.upgrade.UpgradeCommand;
import io.unidatum.exchange.cli.page.DeskCommand;
import io.unidatum.exchange.cli.process.AccountsCommand;
import io.unidatum.exchange.cli.process.DecoinGateCommand;
import io.unidatum.exchange.cli.process.GatewayCommand;
import io.unidatum.exchange.cli.process.LedgerCommand;
import io.unidatum.exchange.cli.process.MarketDataCommand;
import io.unidatum.exchange.cli.process.NodeCommand;
import io.unidatum.exchange.cli.process.StandbyCommand;
import io.unidatum.exchange.cli.process.VaultCommand;
import io.unidatum.exchange.cli.process.Version;
import io.unidatum.exchange.cli.process.WebhooksCommand;
import io.unidatum.exchange.cli.process.WitnessCommand;
import io.unidatum.exchange.cli.running.RunningSettings;
import io.unidatum.exchange.cli.settings.NeedsAllCommands;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.runtime.http.HostLookups;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code exchange} command. It exits with 0 on success, 1 on failure and 2 on a usage error. */
@Command(
        name = "exchange",
        versionProvider = Version.class,
        description = "Runs the exchange or one of its processes, and administers it.",
        footer = {
            "",
            "Every setting can be given as an option (--rest-port), as an environment variable (REST_PORT), "
                    + "or in the file .env.exchange of the working folder. Options override variables, and variables "
                    + "override the file.",
            "",
            "'exchange config' shows all settings, 'exchange COMMAND --help' those of a command."
        })
public final class ExchangeCommand implements Runnable {
    /** The production commands, in the order in which the help lists them. */
    private static final List<Class<?>> COMMANDS = List.of(
            NodeCommand.class,
            GatewayCommand.class,
            MarketDataCommand.class,
            LedgerCommand.class,
            DecoinGateCommand.class,
            VaultCommand.class,
            AccountsCommand.class,
            WebhooksCommand.class,
            StandbyCommand.class,
            WitnessCommand.class,
            AdminCommand.class,
            DeskCommand.class,
            ReconcileCommand.class,
            JournalCommand.class,
            HistoryCommand.class,
            BackupCommand.class,
            BackupsCommand.class,
            BackupKeyCommand.class,
            RestoreCommand.class,
            UpgradeCommand.class,
            PromoteCommand.class,
            PromoteVaultCommand.class,
            StatusCommand.class,
            MonitorCommand.class,
            PreflightCommand.class,
            HealthCommand.class,
            SettlementCommand.class,
            ProveSettlementCommand.class,
            TestDecoinCommand.class,
            TestNetworkCommand.class,
            ColdReturnCommand.class,
            DatabaseShellCommand.class,
            RedisShellCommand.class,
            ClassArchiveCommand.class,
            PrepareClassesCommand.class,
            ConfigCommand.class,
            ManualCommand.class,
            KeygenCommand.class,
            SecretsCommand.class);

    @Spec
    private CommandSpec spec;

    /** Runs the command that the arguments name and ends the process with its exit code. */
    public static void main(final String[] args) {
        HostLookups.configureProcess();
        System.exit(execute(System.getenv(), args));
    }

    /** Runs the command that the arguments name, and returns the exit code. */
    public static int execute(final Map<String, String> environment, final String... args) {
        final CommandLine commandLine;
        try {
            commandLine = commandLineFor(args, RunningSettings.add(SettingSource.load(environment, args)));
        } catch (final UserError ex) {
            System.err.println("exchange: " + ex.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        return commandLine.execute(args);
    }

    /** Builds the command line from the production commands and any others found on the class path. */
    public static CommandLine commandLine(final SettingSource source) {
        final CommandLine root = root(source);
        COMMANDS.forEach(root::addSubcommand);
        root.addSubcommand(new CommandLine.HelpCommand());
        added().forEach(root::addSubcommand);
        if (!root.getSubcommands().containsKey(ProductionDrillCommand.NAME)) {
            root.addSubcommand(ProductionDrillCommand.class);
        }
        DevOnlyCommand.addMissing(root);
        return CommandLines.configured(root, source);
    }

    /**
     * Builds a command line with only the requested command where possible. Building the models of all commands takes
     * longer than most commands take to run.
     */
    public static CommandLine commandLineFor(final String[] args, final SettingSource source) {
        final Optional<Class<?>> only = args.length == 0
                ? Optional.empty()
                : Stream.concat(COMMANDS.stream(), added())
                        .filter(command -> args[0].equals(
                                command.getAnnotation(Command.class).name()))
                        .filter(command -> !NeedsAllCommands.class.isAssignableFrom(command))
                        .findFirst();
        return only.map(command -> CommandLines.configured(root(source).addSubcommand(command), source))
                .orElseGet(() -> commandLine(source));
    }

    private static Stream<Class<?>> added() {
        return ServiceLoader.load(AddedCommands.class).stream().flatMap(added -> added.get().commands().stream());
    }

    private static CommandLine root(final SettingSource source) {
        return CommandLines.root(new ExchangeCommand(), source);
    }

    @Override
    public void run() {
        final PrintWriter out = spec.commandLine().getErr();
        spec.commandLine().usage(out);
        throw new ParameterException(spec.commandLine(), "name a command, such as 'exchange status'");
    }
}
