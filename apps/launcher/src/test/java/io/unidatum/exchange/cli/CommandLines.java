package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.settings.SettingSource;
import java.util.Map;
import picocli.CommandLine;

/** Gives the tests of other packages the command line that the {@code exchange} program builds. */
public final class CommandLines {
    private CommandLines() {}

    /** Builds only the command that the arguments name, which is quicker than building all of them. */
    public static CommandLine of(final Map<String, String> environment, final String... arguments) {
        return ExchangeCommand.commandLineFor(arguments, SettingSource.load(environment, arguments));
    }
}
