package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.base.BaseCommand;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.demo.SimulatedTraders;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.cli.settings.ReportsSettings;
import io.unidatum.exchange.cli.settings.SettingCheck;
import io.unidatum.exchange.cli.settings.SettingSource;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange run}: runs the whole exchange on the local machine. */
@Command(
        name = "run",
        description = {
            "Starts the whole exchange on this machine until Ctrl-C: three cluster nodes, gateway, market "
                    + "data, ledger, PostgreSQL, Redis and a development DeCoin node, each as a process.",
            "State is kept in DATA_DIR. For development; see 'exchange manual install' for more than one machine."
        })
public final class RunCommand extends BaseCommand implements ReportsSettings {
    private static final Duration TRADING_INTERVAL = Duration.ofSeconds(1);

    /**
     * The time allowed for the simulated traders to stop. It is short because the supervisor is stopped afterwards, and
     * keeps restarting processes until then.
     */
    private static final Duration TRADING_STOP_TIMEOUT = Duration.ofSeconds(1);

    @Mixin
    private RunOptions options;

    @Option(
            names = "--restore",
            paramLabel = "BACKUP",
            description = "First replace the nodes and PostgreSQL by a backup with a dump: its folder, or 'latest'")
    private String backup;

    private final SettingSource source;

    /** Whether {@link #call} has ended, which only a failure causes. */
    private volatile boolean hasFailed;

    public RunCommand(final SettingSource source) {
        this.source = source;
    }

    @Override
    public Integer call() throws InterruptedException {
        final RunConsole console = new RunConsole(out());
        final LocalDataFolder folder = new LocalDataFolder(options.data.dataDir());
        source.warnings().forEach(warning -> console.line("Warning: " + warning));
        FreeSpace.of(folder.root()).check("DATA_DIR", FreeSpace.MINIMUM_DATA_MIB, console::line);
        final RunFolder files = new RunFolder(folder);
        files.create();
        final FileLock lock = files.lock().orElseThrow(() -> alreadyRunning(folder));
        if (backup == null) {
            RunRestore.requireFinished(folder);
        }
        final ExplicitSettings given = ExplicitSettings.of(spec.commandLine().getParseResult(), source);
        final Path aeronFolder = SharedMemory.folder(
                FreeSpace.of(options.network.aeronFolder(options.data)),
                given.isGiven(SharedMemory.SETTING),
                FreeSpace.of(Path.of(System.getProperty("java.io.tmpdir"))),
                console::line);
        final LocalExchange exchange = new LocalExchange(options, given, folder, aeronFolder);
        checkSettings(exchange);

        final PidFileWriter left = PidFileWriter.resume(folder.pidFile());
        left.put(PidFile.LAUNCHER, ProcessIdentity.current());
        new Leftovers(left.listed(), console::line).end(stopTimeout());
        exchange.checkPorts();
        final RunSecrets secrets = RunSecrets.prepare(options, exchange);

        final PidFileWriter pids = PidFileWriter.begin(folder.pidFile());
        pids.put(PidFile.LAUNCHER, ProcessIdentity.current());
        files.writeSettings(exchange.settings());
        final Supervisor supervisor = new Supervisor(
                pids,
                console::event,
                options.run.restart,
                Duration.ofSeconds(options.run.restartBackoffSeconds),
                Duration.ofSeconds(options.run.restartMaxBackoffSeconds));
        final SimulatedTraders traders = simulatedTraders(exchange, console);
        final Thread hook = new Thread(() -> onShutdown(() -> stop(console, traders, supervisor, pids)), "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        final LogWatch logs = LogWatch.begin(folder.logs(), options.run.logBytes());
        try {
            final Optional<RunRestore> restore =
                    Optional.ofNullable(backup).map(name -> new RunRestore(name, options, exchange, folder, console));
            new StartSequence(options, exchange, folder, supervisor, console).run(secrets, traders, restore);
            // Block indefinitely; on a signal, the shutdown hook stops the processes.
            new CountDownLatch(1).await();
        } catch (final RuntimeException ex) {
            if (!unhook(hook)) {
                // A signal arrived during start-up, and the hook is already stopping the processes.
                hook.join();
                return 1;
            }
            stop(console, traders, supervisor, pids);
            throw ex;
        } finally {
            hasFailed = true;
            logs.close();
            release(lock);
        }
        return 1;
    }

    private SimulatedTraders simulatedTraders(final LocalExchange exchange, final RunConsole console) {
        final int firstPort = options.gateway.ctx.restPort;
        final List<Integer> ports = IntStream.range(firstPort, firstPort + options.copies.gateways)
                .boxed()
                .toList();
        return new SimulatedTraders(exchange.host(), ports, TRADING_INTERVAL, TRADING_STOP_TIMEOUT, console::event);
    }

    /** Stops the exchange. After a signal, the JVM would exit with 128 plus its number, which make calls an error. */
    private void onShutdown(final Runnable stop) {
        stop.run();
        if (!hasFailed) {
            Runtime.getRuntime().halt(0);
        }
    }

    private static boolean unhook(final Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException ex) {
            return false;
        }
    }

    private void stop(
            final RunConsole console,
            final SimulatedTraders traders,
            final Supervisor supervisor,
            final PidFileWriter pids) {
        console.line("");
        console.line("Stopping the exchange");
        traders.close();
        supervisor.stop(stopTimeout());
        new RunFolder(new LocalDataFolder(options.data.dataDir())).deleteSettings();
        pids.delete();
        console.line("The exchange has stopped. Its state is in " + options.data.dataDir());
    }

    private Duration stopTimeout() {
        return Duration.ofSeconds(options.run.stopTimeoutSeconds);
    }

    /** Validates settings up front. Otherwise a process would restart in a loop, with the reason only in its log. */
    private void checkSettings(final LocalExchange exchange) {
        if (options.gateway.ctx.simulatedTraders && (exchange.isTls() || options.firstSite.isSet())) {
            throw new UserError("SIMULATED_TRADERS=true works neither with a TLS certificate nor at a second site");
        }
        final List<String> processes = new ArrayList<>(List.of("node", "gateway", "ledger"));
        if (exchange.ownAccounts()) {
            processes.add("accounts");
        }
        if (exchange.ownVault()) {
            processes.add("vault");
        }
        if (exchange.ownGate()) {
            processes.add("decoin-gate");
        }
        final Map<String, String> settings = new HashMap<>(exchange.settings());
        settings.put("CLUSTER_MEMBER_ID", "0");
        if (exchange.ethereum().isPresent()) {
            // The networks file cannot be validated yet, because it is written after the development node has started.
            settings.remove("NETWORKS_FILE");
        }
        for (final String process : processes) {
            final CommandLine root = ExchangeCommand.commandLineFor(new String[] {process}, source);
            new SettingCheck(source)
                    .problem(root.getSubcommands().get(process), settings)
                    .ifPresent(problem -> {
                        throw new UserError(problem);
                    });
        }
    }

    private static UserError alreadyRunning(final LocalDataFolder folder) {
        final ProcessIdentity launcher =
                PidFile.read(folder.pidFile()).entries().get(PidFile.LAUNCHER);
        return new UserError("an exchange is already running in DATA_DIR=" + folder.root()
                + (launcher == null ? "" : " (pid " + launcher.pid() + ")")
                + ": stop it with 'exchange down', or set another DATA_DIR and other ports");
    }

    private static void release(final FileLock lock) {
        try {
            lock.channel().close();
        } catch (final java.io.IOException ex) {
            // The lock is released when the process exits.
        }
    }
}
