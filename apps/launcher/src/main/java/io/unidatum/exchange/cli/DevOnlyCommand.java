package io.unidatum.exchange.cli;

import io.unidatum.exchange.cli.base.BaseCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** A placeholder for a development command in the production distribution. It explains how to build the real one. */
@Command(
        hidden = true,
        description = "For development and tests; not part of this distribution, which is for production.")
final class DevOnlyCommand extends BaseCommand {
    /** The names of the development commands, in the order in which the help lists them. */
    static final List<String> NAMES = List.of(
            "run",
            "logs",
            "down",
            "clean",
            "demo",
            "replay",
            "bench",
            "drill",
            "decoin-devnet",
            "prepare",
            "train-all");

    @Unmatched
    private List<String> arguments;

    /** Adds a placeholder for each development command that the root lacks. */
    static void addMissing(final CommandLine root) {
        NAMES.stream()
                .filter(name -> !root.getSubcommands().containsKey(name))
                .forEach(name -> root.addSubcommand(name, new DevOnlyCommand()));
    }

    /** Prints where the named command is to be had, and returns the exit code. */
    static int explain(final CommandLine commandLine, final String name) {
        commandLine
                .getErr()
                .println("exchange: '" + name + "' is for development and tests, and not part of the production "
                        + "distribution. In a checkout of the source, 'make -f Makefile.exchange build' builds the one "
                        + "that has it: tools/cli/target/exchange/bin/exchange");
        return CommandLine.ExitCode.USAGE;
    }

    @Override
    public Integer call() {
        return explain(spec.commandLine(), spec.name());
    }
}
