package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Runs the {@code exchange} command in the test's JVM. */
final class InProcessCommand {
    private InProcessCommand() {}

    /** Runs a command, checks its exit code, and returns what it printed. */
    static String run(final SettingSource settings, final int exitCode, final String... arguments) {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output, true);
        final int actual = ExchangeCommand.commandLineFor(arguments, settings)
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
