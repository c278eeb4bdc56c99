package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Runs the {@code exchange} command in the test's JVM. */
final class InProcessCommand {
    private InProcessCommand() {}

    record Result(int exitCode, String output) {}

    /** Runs a command, checks its exit code, and returns what it printed. */
    static String run(final SettingSource settings, final int exitCode, final String... arguments) {
        final Result result = attempt(settings, arguments);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    static Result attempt(final SettingSource settings, final String... arguments) {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output, true);
        final int exitCode = ExchangeCommand.commandLineFor(arguments, settings)
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        return new Result(exitCode, output.toString());
    }
}
