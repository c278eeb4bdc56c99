package io.unidatum.exchange.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes the nice value of a session leader effective. With autogroup scheduling, Linux divides CPU time between sessions
 * first, and a process's nice value counts only within its session. See sched(7).
 */
final class SessionPriority {
    /** Indexes of fields in {@code /proc/PID/stat}, counted from the first field after the command name. */
    private static final int SESSION_FIELD = 3;

    private static final int NICE_FIELD = 16;

    private SessionPriority() {}

    /**
     * Copies a positive nice value from a process to the session that it leads. Any other session is left alone, since
     * it may be the user's terminal.
     *
     * @param process the process's folder in {@code /proc}.
     * @throws IOException if the process has ended, or Linux refuses because it limits the rate of such changes.
     */
    static void apply(final Path process) throws IOException {
        final Path autogroup = process.resolve("autogroup");
        if (!Files.exists(autogroup)) {
            return;
        }
        final String stat = Files.readString(process.resolve("stat"));
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        final boolean isLeader = stat.startsWith(fields[SESSION_FIELD] + " ");
        if (isLeader && Integer.parseInt(fields[NICE_FIELD]) > 0) {
            Files.writeString(autogroup, fields[NICE_FIELD]);
        }
    }
}
