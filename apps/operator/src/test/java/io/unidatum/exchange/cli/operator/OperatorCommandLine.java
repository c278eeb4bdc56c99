package io.unidatum.exchange.cli.operator;

import io.unidatum.exchange.cli.execution.CommandLines;
import io.unidatum.exchange.cli.operator.admin.AdminCommand;
import io.unidatum.exchange.cli.operator.backup.BackupKeyCommand;
import io.unidatum.exchange.cli.operator.history.HistoryCommand;
import io.unidatum.exchange.cli.operator.journal.JournalCommand;
import io.unidatum.exchange.cli.operator.recovery.PromoteCommand;
import io.unidatum.exchange.cli.operator.recovery.SettlementCommand;
import io.unidatum.exchange.cli.operator.status.HealthCommand;
import io.unidatum.exchange.cli.operator.status.StatusCommand;
import io.unidatum.exchange.cli.operator.upgrade.UpgradeCommand;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Stands in for the launcher's {@code exchange} command, with the same defaults, checks and error messages. */
@Command(name = "exchange")
public final class OperatorCommandLine {
    private static final String ADMIN = "admin";
    private static final List<Class<?>> COMMANDS = List.of(
            AdminCommand.class,
            BackupKeyCommand.class,
            HealthCommand.class,
            HistoryCommand.class,
            JournalCommand.class,
            PromoteCommand.class,
            SettlementCommand.class,
            StatusCommand.class,
            UpgradeCommand.class);

    private OperatorCommandLine() {}

    /** Builds only the command that the arguments name, which is quicker than building all of them. */
    public static CommandLine of(final Map<String, String> environment, final String... arguments) {
        final SettingSource source = SettingSource.load(environment, arguments);
        return adminAction(arguments)
                .map(action -> adminWithOnly(action, source))
                .orElseGet(() -> of(source, arguments[0]));
    }

    /** Builds the command of the given name. */
    public static CommandLine of(final SettingSource source, final String name) {
        final Class<?> command = COMMANDS.stream()
                .filter(each -> each.getAnnotation(Command.class).name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("add the command '" + name + "' to COMMANDS"));
        return CommandLines.configured(
                CommandLines.root(new OperatorCommandLine(), source).addSubcommand(command), source);
    }

    private static Optional<Class<?>> adminAction(final String... arguments) {
        if (arguments.length < 2 || !arguments[0].equals(ADMIN)) {
            return Optional.empty();
        }
        return Stream.of(AdminCommand.class.getAnnotation(Command.class).subcommands())
                .filter(action -> action.getAnnotation(Command.class).name().equals(arguments[1]))
                .findFirst();
    }

    /** Building all actions of {@code admin} takes longer than running one. */
    private static CommandLine adminWithOnly(final Class<?> action, final SettingSource source) {
        final CommandLine admin = CommandLines.root(CommandSpec.wrapWithoutInspection(new AdminCommand()), source)
                .addSubcommand(action);
        return CommandLines.configured(
                CommandLines.root(new OperatorCommandLine(), source).addSubcommand(ADMIN, admin), source);
    }
}
