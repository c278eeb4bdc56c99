package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.Unchecked;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Controls the processes of one exchange, by the names that {@code status} shows. The launcher restarts any process
 * that exits, unless it is held. Thread safe.
 */
public final class Processes {
    private static final long END_TIMEOUT_S = 60;

    private final Path dataFolder;
    private final ProcessWrapper wrapper;

    Processes(final Path dataFolder, final ProcessWrapper wrapper) {
        this.dataFolder = dataFolder;
        this.wrapper = wrapper;
    }

    /** The pids of the processes that the launcher knows, by name. */
    public Map<String, Long> all() {
        return ProcessList.read(dataFolder);
    }

    /**
     * Returns the pid of a process.
     *
     * @throws IllegalStateException if it is not running.
     */
    public long pid(final String name) {
        final Long pid = all().get(name);
        if (pid == null) {
            throw new IllegalStateException(name + " is not among the processes of " + dataFolder);
        }
        return pid;
    }

    /** Returns whether a process has a new pid and is not held. */
    public boolean isRestarted(final String name, final long oldPid) {
        final Long pid = all().get(name);
        return pid != null && pid != oldPid && !wrapper.isHeld(name);
    }

    /** Sends SIGKILL to a process and waits for it to exit. */
    public void kill(final String name) {
        ProcessHandle.of(pid(name)).ifPresent(handle -> {
            handle.destroyForcibly();
            awaitEnd(handle);
        });
    }

    /** Sends SIGKILL to several processes at once and waits for them to exit. */
    public void kill(final List<String> names) {
        kill(handles(names).toList(), () -> {});
    }

    /**
     * Sends SIGKILL to several processes and their descendants, and waits for them to exit.
     *
     * @param unblock runs after the signals to end pending disk I/O, which would prevent a process from exiting.
     */
    public void killWithChildren(final List<String> names, final Runnable unblock) {
        kill(
                handles(names)
                        .flatMap(handle -> Stream.concat(Stream.of(handle), handle.descendants()))
                        .toList(),
                unblock);
    }

    private Stream<ProcessHandle> handles(final List<String> names) {
        return names.stream().flatMap(name -> ProcessHandle.of(pid(name)).stream());
    }

    private static void kill(final List<ProcessHandle> handles, final Runnable unblock) {
        handles.forEach(ProcessHandle::destroyForcibly);
        unblock.run();
        handles.forEach(Processes::awaitEnd);
    }

    /** Sends SIGTERM to a process and waits for it to exit. */
    public void terminate(final String name) {
        ProcessHandle.of(pid(name)).ifPresent(handle -> {
            handle.destroy();
            awaitEnd(handle);
        });
    }

    /** Prevents a process from restarting until it is released. */
    public void hold(final String name) {
        wrapper.hold(name);
    }

    /** Lets the launcher start a process again. */
    public void release(final String name) {
        wrapper.release(name);
    }

    /**
     * Replaces a process's command prefix and setting overrides, effective at its next start.
     *
     * @param prefix shell text to put before the command; may be empty.
     * @param settings variables to add to the process's environment.
     */
    public void startBy(final String name, final String prefix, final Map<String, String> settings) {
        wrapper.startBy(name, prefix, settings);
    }

    /** Adds setting overrides for a process, effective at its next start. */
    public void addSettings(final String name, final Map<String, String> settings) {
        wrapper.addSettings(name, settings);
    }

    /** Suspends a process with SIGSTOP, or resumes it with SIGCONT. */
    public void freeze(final long pid, final boolean frozen) {
        Unchecked.run(() -> {
            // Use the shell's built-in kill, because a minimal system may not have the executable.
            final Process signal =
                    new ProcessBuilder("sh", "-c", "kill " + (frozen ? "-STOP " : "-CONT ") + pid).start();
            if (signal.waitFor() != 0) {
                throw new IllegalStateException("process " + pid + " could not be signalled");
            }
        });
    }

    /** Waits until a process that was killed runs again. */
    public void awaitRestart(final String name, final long oldPid, final Duration atMost) {
        Await.until(name + " is started again", atMost, () -> isRestarted(name, oldPid));
    }

    static void awaitEnd(final ProcessHandle handle) {
        try {
            handle.onExit().get(END_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        } catch (final ExecutionException | TimeoutException ex) {
            throw new IllegalStateException("process " + handle.pid() + " is still there", ex);
        }
    }
}
