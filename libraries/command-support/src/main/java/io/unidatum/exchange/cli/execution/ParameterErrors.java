package io.unidatum.exchange.cli.execution;

import io.unidatum.exchange.cli.settings.SettingCheck;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports an invalid command line or setting in one line, with the setting's name, origin and allowed values. */
final class ParameterErrors implements IParameterExceptionHandler {
    /** Matches options whose value may be a secret, even if they are misspelt or belong to another command. */
    private static final Pattern SECRET_OPTION = Pattern.compile("(?i)-.*(pas+w|secret|mail|repository|url).*");

    private final SettingSource source;

    ParameterErrors(final SettingSource source) {
        this.source = source;
    }

    @Override
    public int handleParseException(final ParameterException ex, final String[] args) {
        final CommandLine commandLine = ex.getCommandLine();
        commandLine.getErr().println("exchange: " + explain(ex));
        if (ex instanceof UnmatchedArgumentException unmatched) {
            UnmatchedArgumentException.printSuggestions(unmatched, commandLine.getErr());
        }
        if (ex.getArgSpec() == null) {
            commandLine.getErr().println("Try '" + commandLine.getCommandSpec().qualifiedName() + " --help'.");
        }
        return CommandLine.ExitCode.USAGE;
    }

    private String explain(final ParameterException ex) {
        if (ex instanceof UnmatchedArgumentException unmatched) {
            for (final String argument : unmatched.getUnmatched()) {
                final String option = argument.split("=", 2)[0];
                if (SECRET_OPTION.matcher(option).matches()) {
                    return "Unknown option: '" + option + "'";
                }
            }
        }
        return new SettingCheck(source).explain(ex);
    }
}
