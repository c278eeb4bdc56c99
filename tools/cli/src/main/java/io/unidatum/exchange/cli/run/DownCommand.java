package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange down}: stops what {@code run} started. */
@Command(name = "down", description = "Stops the exchange that 'run' started, or what is left of it. State is kept.")
public final class DownCommand extends DataCommand implements UsesRunningSettings {
    private static final int STOP_STEPS = 5;
    private static final long POLL_MS = 50;

    @Mixin
    private RunSettings run;

    @Override
    public Integer call() throws InterruptedException {
        final PrintWriter out = out();
        final LocalDataFolder folder = new LocalDataFolder(data.dataDir());
        final PidFile pids = PidFile.read(folder.pidFile());
        if (pids.liveProcesses().isEmpty()) {
            out.println("No exchange runs in DATA_DIR=" + folder.root());
            return 0;
        }
        final Leftovers leftovers = new Leftovers(pids, new RunConsole(out)::line);
        final ProcessIdentity launcher = pids.liveProcesses().get(PidFile.LAUNCHER);
        if (launcher != null) {
            out.println("Stopping the exchange in " + folder.root());
            out.flush();
            launcher.handle().ifPresent(ProcessHandle::destroy);
            awaitEnd(launcher);
        }
        leftovers.end(Duration.ofSeconds(run.stopTimeoutSeconds));
        if (launcher == null) {
            new RunFolder(folder).deleteSettings();
            PidFileWriter.begin(folder.pidFile()).delete();
        }
        out.println("The exchange has stopped.");
        return 0;
    }

    private void awaitEnd(final ProcessIdentity launcher) throws InterruptedException {
        final long deadlineNs =
                System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_STEPS * (long) run.stopTimeoutSeconds);
        while (launcher.isAlive()) {
            if (System.nanoTime() > deadlineNs) {
                throw new UserError("the launcher (pid " + launcher.pid() + ") does not stop: kill it and try again");
            }
            Thread.sleep(POLL_MS);
        }
    }
}
