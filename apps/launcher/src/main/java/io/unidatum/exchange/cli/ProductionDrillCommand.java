package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.operator.drill.LiveDrillCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code exchange drill} in the production distribution, which has only the drill of the running exchange. */
@Command(
        name = ProductionDrillCommand.NAME,
        description = "Drills your running exchange.",
        subcommands = LiveDrillCommand.class)
final class ProductionDrillCommand extends BaseCommand implements UsesRunningSettings {
    static final String NAME = "drill";

    @Parameters(hidden = true, description = "The name of a drill that only the development distribution has")
    private List<String> other = List.of();

    @Override
    public Integer call() {
        if (other.isEmpty()) {
            spec.commandLine().usage(spec.commandLine().getErr());
            return CommandLine.ExitCode.USAGE;
        }
        return DevOnlyCommand.explain(spec.commandLine(), NAME + " " + other.get(0));
    }
}
