package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.running.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the nice values of session leaders effective. With autogroup scheduling, Linux divides time between sessions
 * first, and a process's nice value counts only within its session. See sched(7).
 */
final class AutogroupPriority {
    private static final Logger LOGGER = LoggerFactory.getLogger(AutogroupPriority.class);

    private AutogroupPriority() {}

    /**
     * Applies the priority of a process and its children. Call it periodically: each PostgreSQL backend starts a new
     * session, and Linux limits the rate of these changes for users other than root.
     */
    static void applyWithChildren(final ProcessHandle parent) {
        if (tryApply(parent.pid())) {
            children(parent).forEach(AutogroupPriority::tryApply);
        }
    }

    /** Prefers the kernel's list of the main thread's children, because Java reads the status of every process. */
    private static List<Long> children(final ProcessHandle parent) {
        final String pid = Long.toString(parent.pid());
        try (Scanner pids = new Scanner(Files.readString(Path.of("/proc", pid, "task", pid, "children")))) {
            return pids.tokens().map(Long::valueOf).toList();
        } catch (final IOException ex) {
            return parent.children().map(ProcessHandle::pid).toList();
        }
    }

    /**
     * Copies a positive nice value from a process to the session that it leads. Any other session is left alone, since
     * it may be the user's terminal.
     *
     * @param process the process's folder in {@code /proc}.
     * @return whether the process leads a session with a low priority.
     */
    static boolean apply(final Path process) throws IOException {
        final Path autogroup = process.resolve("autogroup");
        if (!Files.exists(autogroup)) {
            return false;
        }
        final ProcessStat stat = ProcessStat.read(process);
        if (!stat.isSessionLeader() || stat.nice() <= 0) {
            return false;
        }
        final String nice = Integer.toString(stat.nice());
        if (!Files.readString(autogroup).strip().endsWith(" nice " + nice)) {
            Files.writeString(autogroup, nice);
        }
        return true;
    }

    private static boolean tryApply(final long pid) {
        try {
            return apply(Path.of("/proc", Long.toString(pid)));
        } catch (final IOException ex) {
            LOGGER.debug("event=priority_unchanged pid={}", pid, ex);
            return false;
        }
    }
}
