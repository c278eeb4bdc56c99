package io.unidatum.exchange.cli.running;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Identifies a process even if its pid is later reused.
 *
 * @param start the start time; on Linux, the boot id and the clock ticks since boot.
 */
public record ProcessIdentity(long pid, String start) {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    /** Index of the start time among the fields of {@code /proc/PID/stat} that follow the process's name. */
    private static final int START_FIELD = 19;

    /** The identity of this process. */
    public static ProcessIdentity current() {
        return of(ProcessHandle.current().pid())
                .orElseThrow(() -> new IllegalStateException("this process cannot be identified"));
    }

    /** Returns the identity of the running process with this pid, or empty if there is none. */
    public static Optional<ProcessIdentity> of(final long pid) {
        return start(pid).map(start -> new ProcessIdentity(pid, start));
    }

    /** Returns whether the process is still running. Another process that reuses its pid does not count. */
    public boolean isAlive() {
        return handle().isPresent();
    }

    /** Returns the process handle, or empty if the process has exited or its pid has been reused. */
    public Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .filter(any -> start(pid).filter(start::equals).isPresent());
    }

    private static Optional<String> start(final long pid) {
        final Path stat = Path.of("/proc", Long.toString(pid), "stat");
        if (Files.exists(BOOT_ID)) {
            try {
                final String line = Files.readString(stat);
                // The name is in parentheses and may itself hold any character.
                final String[] fields =
                        line.substring(line.lastIndexOf(')') + 2).strip().split(" ");
                final boolean ended = fields[0].equals("Z") || fields[0].equals("X");
                return ended
                        ? Optional.empty()
                        : Optional.of(Files.readString(BOOT_ID).strip() + ":" + fields[START_FIELD]);
            } catch (final IOException ex) {
                return Optional.empty();
            }
        }
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .flatMap(handle -> handle.info().startInstant())
                .map(Instant::toEpochMilli)
                .map(Object::toString);
    }
}
