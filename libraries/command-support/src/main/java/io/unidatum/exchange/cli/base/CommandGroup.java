package io.unidatum.exchange.cli.base;

import picocli.CommandLine.ParameterException;

/** A command that only groups its actions. Without one, it lists them and ends with a usage error. */
public abstract class CommandGroup extends BaseCommand {
    @Override
    public final Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(spec.commandLine(), "give one of the actions above");
    }
}
