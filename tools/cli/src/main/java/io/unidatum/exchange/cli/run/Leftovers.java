package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.cli.running.ProcessNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Stops the processes left behind by a launcher that has exited. Only processes in the pid file and their children are
 * signalled, never unrelated ones that have reused a pid.
 */
final class Leftovers {
    private static final long POLL_MS = 50;
    private static final long KILL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final PidFile pids;
    private final Consumer<String> console;
    private final List<ProcessIdentity> descendants;

    /** Notes the processes' children now, because a killed parent no longer leads to them. */
    Leftovers(final PidFile pids, final Consumer<String> console) {
        this.pids = pids;
        this.console = console;
        descendants = pids.liveProcesses().entrySet().stream()
                .filter(process -> !process.getKey().equals(PidFile.LAUNCHER))
                .flatMap(process -> process.getValue().handle().stream())
                .flatMap(ProcessHandle::descendants)
                .flatMap(child -> ProcessIdentity.of(child.pid()).stream())
                .toList();
    }

    /**
     * Stops the processes. The databases stop last, because the others write to them.
     *
     * @param timeout the grace period of each of the two steps, after which remaining processes are killed.
     */
    void end(final Duration timeout) {
        final Map<String, ProcessIdentity> living = pids.liveProcesses();
        living.remove(PidFile.LAUNCHER);
        if (!living.isEmpty()) {
            console.accept("Stopping what an earlier run left: " + String.join(", ", living.keySet()));
            final List<String> servers = List.of(ProcessNames.POSTGRES, ProcessNames.REDIS);
            end(living, name -> !servers.contains(name), timeout);
            end(living, servers::contains, timeout);
        }
        descendants.forEach(child -> kill("a child process", child));
    }

    private void end(
            final Map<String, ProcessIdentity> living,
            final java.util.function.Predicate<String> chosen,
            final Duration timeout) {
        living.forEach((name, identity) -> {
            if (chosen.test(name)) {
                final String signal = name.equals(ProcessNames.POSTGRES) ? "INT" : "TERM";
                identity.handle().ifPresent(handle -> Signals.send(handle, signal));
            }
        });
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        living.forEach((name, identity) -> {
            if (chosen.test(name) && !awaitEnd(identity, deadlineNs)) {
                console.accept(name + " does not stop and is killed");
                kill(name, identity);
            }
        });
    }

    private static void kill(final String name, final ProcessIdentity identity) {
        identity.handle().ifPresent(ProcessHandle::destroyForcibly);
        if (!awaitEnd(identity, System.nanoTime() + KILL_TIMEOUT_NS)) {
            throw new UserError(name + " still runs, with pid " + identity.pid() + ": end it as its user");
        }
    }

    private static boolean awaitEnd(final ProcessIdentity identity, final long deadlineNs) {
        while (identity.isAlive()) {
            if (System.nanoTime() > deadlineNs) {
                return false;
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
