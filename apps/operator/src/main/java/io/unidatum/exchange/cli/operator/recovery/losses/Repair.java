package io.unidatum.exchange.cli.operator.recovery.losses;

import java.io.PrintWriter;
import java.util.List;

/**
 * A lost change that only an operator can decide on.
 *
 * @param what describes the change in one line.
 * @param commands the commands that repair it, quoted for a shell.
 */
public record Repair(String what, List<String> commands) {
    /** The line with which {@code adopt} reports that gateways may start after a restore. */
    public static final String PERMISSIONS_REVOKED = "Keys, sessions and log-ins are checked, so gateways may start.";

    public Repair(final String what, final String... commands) {
        this(what, List.of(commands));
    }

    /** Prints the repair as part of a shell script. */
    public void print(final PrintWriter out) {
        out.println("# " + what.replaceAll("\\p{Cc}", " "));
        commands.forEach(out::println);
    }
}
