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
        if (Files.exists(BOOT_ID)) {
            try {
                final ProcessStat stat = ProcessStat.read(Path.of("/proc", Long.toString(pid)));
                return stat.hasEnded()
                        ? Optional.empty()
                        : Optional.of(Files.readString(BOOT_ID).strip() + ":" + stat.startTicks());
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
