package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code exchange settlement}: the parent command of the settlement actions. */
@Command(name = "settlement", description = "Resumes settlement on the DeCoin chain.", subcommands = AdoptCommand.class)
public final class SettlementCommand implements Runnable, UsesRunningSettings {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(spec.commandLine(), "give an action: 'exchange settlement adopt'");
    }
}
