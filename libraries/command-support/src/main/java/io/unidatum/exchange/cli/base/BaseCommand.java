package io.unidatum.exchange.cli.base;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that ends with an exit code. Picocli lists the options of a superclass before those of its subclass. */
public abstract class BaseCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Prints a line at once, because the next step may take long. */
    protected final void report(final String line) {
        out().println(line);
        out().flush();
    }
}
