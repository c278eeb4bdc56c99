package io.unidatum.exchange.cli.execution;

import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.runtime.settings.PathText;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** Builds command lines that take their defaults from the settings, check them, and report each error in one line. */
public final class CommandLines {
    private CommandLines() {}

    /** Creates a root without commands. Those that are added to it receive the settings if they ask for them. */
    public static CommandLine root(final Object command, final SettingSource source) {
        return new CommandLine(command, new CommandFactory(source));
    }

    /** Applies the common behaviour to a root and its commands, all of which must have been added already. */
    public static CommandLine configured(final CommandLine commandLine, final SettingSource source) {
        commandLine.setDefaultValueProvider(source);
        commandLine.setParameterExceptionHandler(new ParameterErrors(source));
        commandLine.setExecutionExceptionHandler(new ExecutionErrors());
        commandLine.setExecutionStrategy(new CheckedExecution(source));
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setUsageHelpAutoWidth(true);
        commandLine.registerConverter(Path.class, CommandLines::path);
        prepare(commandLine.getCommandSpec());
        return commandLine;
    }

    private static Path path(final String text) {
        try {
            return PathText.parse(text);
        } catch (final IllegalArgumentException ex) {
            throw new TypeConversionException(ex.getMessage());
        }
    }

    private static void prepare(final CommandSpec spec) {
        if (!(spec.userObject() instanceof CommandLine.HelpCommand)) {
            spec.mixinStandardHelpOptions(true);
        }
        spec.usageMessage().showDefaultValues(true).sortOptions(false).abbreviateSynopsis(true);
        spec.subcommands().values().forEach(command -> prepare(command.getCommandSpec()));
    }
}
