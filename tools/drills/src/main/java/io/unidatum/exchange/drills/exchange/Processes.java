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
 * The processes of one exchange, by the names that {@code status} shows, and what can be done to them. The launcher
 * starts each again that has died, unless it is held. Thread safe.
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
     * Pid of a running process.
     *
     * @throws IllegalStateException if it does not run.
     */
    public long pid(final String name) {
        final Long pid = all().get(name);
        if (pid == null) {
            throw new IllegalStateException(name + " is not among the processes of " + dataFolder);
        }
        return pid;
    }

    /** Whether a process runs again, under another pid than the one that was killed. */
    public boolean isRestarted(final String name, final long oldPid) {
        final Long pid = all().get(name);
        return pid != null && pid != oldPid && !wrapper.isHeld(name);
    }

    /** kill -9 of one process; returns once it is gone. */
    public void kill(final String name) {
        ProcessHandle.of(pid(name)).ifPresent(handle -> {
            handle.destroyForcibly();
            awaitEnd(handle);
        });
    }

    /** kill -9 of several processes in one moment; returns once they are gone. */
    public void kill(final List<String> names) {
        kill(handles(names).toList(), () -> {});
    }

    /**
     * kill -9 of several processes and all that they have started; returns once they are gone.
     *
     * @param unblock run after the signals: a process that waits for its disk does not die before that answers.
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

    /** SIGTERM: asks one process to stop; returns once it has. */
    public void terminate(final String name) {
        ProcessHandle.of(pid(name)).ifPresent(handle -> {
            handle.destroy();
            awaitEnd(handle);
        });
    }

    /** From now on a process stays dead once it has died. */
    public void hold(final String name) {
        wrapper.hold(name);
    }

    /** Lets the launcher start a process again. */
    public void release(final String name) {
        wrapper.release(name);
    }

    /**
     * From its next start on, a process is started by a command, with settings of its own, and with these alone.
     *
     * @param prefix words before its command, as for a shell; may be empty.
     * @param settings that are added to its own.
     */
    public void startBy(final String name, final String prefix, final Map<String, String> settings) {
        wrapper.startBy(name, prefix, settings);
    }

    /** From its next start on, a process has more settings of its own. */
    public void addSettings(final String name, final Map<String, String> settings) {
        wrapper.addSettings(name, settings);
    }

    /** Stops a process where it is, as if its machine had frozen, or lets it go on: SIGSTOP, SIGCONT. */
    public void freeze(final long pid, final boolean frozen) {
        Unchecked.run(() -> {
            // The shell has kill built in, whereas a minimal system lacks the program.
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
