package io.unidatum.exchange.cli.execution;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.ReportsSettings;
import io.unidatum.exchange.cli.settings.SettingCheck;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.runtime.settings.Secret;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs the innermost subcommand, unless a secret was passed on the command line or its settings conflict. */
final class CheckedExecution implements IExecutionStrategy {
    private final SettingSource source;

    CheckedExecution(final SettingSource source) {
        this.source = source;
    }

    @Override
    public int execute(final ParseResult parseResult) {
        ParseResult result = parseResult;
        while (true) {
            for (final OptionSpec option : result.matchedOptions()) {
                if (option.type() == Secret.class) {
                    final String name =
                            SettingSource.settingOf(option).orElseThrow().name();
                    final boolean hasFile = result.commandSpec().findOption(option.longestName() + "-file") != null;
                    throw new ParameterException(
                            result.commandSpec().commandLine(),
                            "set " + name + " in the environment or in " + source.fileName()
                                    + (hasFile ? ", or name a file in " + name + "_FILE" : "")
                                    + ": anybody on this machine can read a command line");
                }
            }
            if (!result.hasSubcommand()) {
                break;
            }
            result = result.subcommand();
        }
        final Integer helpExitCode = CommandLine.executeHelpRequest(parseResult);
        if (helpExitCode != null) {
            return helpExitCode;
        }
        final CommandLine command = result.commandSpec().commandLine();
        warn(command);
        final Optional<String> conflict = new SettingCheck(source).conflict(result);
        if (conflict.isPresent()) {
            command.getErr().println("exchange: " + conflict.get());
            return CommandLine.ExitCode.SOFTWARE;
        }
        return new CommandLine.RunLast().execute(parseResult);
    }

    private void warn(final CommandLine command) {
        final Object target = command.getCommand();
        if (target instanceof ReportsSettings) {
            return;
        }
        final OptionSpec format = command.getCommandSpec().findOption("--log-format");
        if (target instanceof ProcessCommand && "json".equals(format.getValue())) {
            LogConfigurator.json();
            source.warnings().forEach(LoggerFactory.getLogger(CheckedExecution.class)::warn);
        } else {
            source.warnings().forEach(warning -> command.getErr().println("Warning: " + warning));
        }
    }
}
