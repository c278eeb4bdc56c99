package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.funds.Reconciliation;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.GatewayStatusSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange drill live}: drills the operator's own running exchange. */
@Command(
        name = LiveDrillCommand.NAME,
        description = {
            "Drills your running exchange: sends probe orders while you cause a fault, then checks every acknowledged "
                    + "probe, compares the nodes' hashes, reconciles, and writes a report.",
            "Exit code 0: passed; 1: failed; 2: refused to start; 3: unknown, because a check was not completed."
        },
        footer = {"", "'exchange manual live-drill' has an example."})
public final class LiveDrillCommand extends ClusterCommand implements UsesRunningSettings {
    static final String NAME = "live";

    /** After a signal, the time allowed to cancel the probes and write the report. */
    private static final long WIND_UP_S = 60;

    @Mixin
    private LiveOptions options;

    @Mixin
    private Reconciliation reconciliation;

    @Mixin
    private GatewayStatusSettings gatewayStatus;

    @Override
    public Integer call() {
        final Waits waits = new Waits();
        final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        final Thread hook = new Thread(() -> windUp(waits, exitCode), "drill-signal");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            exitCode.complete(run(waits));
        } catch (final UserError | IOException ex) {
            error("the drill has not started: " + ex.getMessage());
            exitCode.complete(CommandLine.ExitCode.USAGE);
        } catch (final RuntimeException ex) {
            LoggerFactory.getLogger(LiveDrillCommand.class).error("the drill was aborted", ex);
            error("the drill's result is unknown: " + ex);
            exitCode.complete(DrillOutcome.UNKNOWN.exitCode());
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException ex) {
            // A signal has started the hook, which now ends the process.
        }
        return exitCode.join();
    }

    private int run(final Waits waits) throws IOException {
        final boolean isPiped = options.report.equals(LiveOptions.STANDARD);
        final PrintWriter progress = isPiped ? spec.commandLine().getErr() : out();
        final DrillConsole console = new DrillConsole(NAME, line -> {
            progress.println(line);
            progress.flush();
        });
        final PublicApi api = options.api();
        api.synchronise();
        final Supplier<Instant> clock = () -> Instant.ofEpochMilli(api.nowMs());
        final Timeline timeline = new Timeline(clock, console::line);
        final LiveReport report =
                new LiveReport(String.join(" ", spec.root().version()), options.fault, clock.get(), timeline, console);
        final ExchangeRecords records = new ExchangeRecords(data, cluster, network, reconciliation);
        final LiveResult result;
        try (HealthPoller poller = new HealthPoller(cluster.members(), api, gatewayStatus.all(), timeline)) {
            poller.start();
            final LiveDrill drill = new LiveDrill(options, api, records, poller, waits, console);
            if (!isPiped) {
                createReport(report.unfinishedPage());
            }
            result = drill.run();
        }
        final String page = report.page(result, clock.get());
        report.print(result);
        final DrillOutcome outcome = result.verdict().outcome();
        if (isPiped) {
            report(page);
            return outcome.exitCode();
        }
        try {
            DurableFiles.replace(options.report, page.getBytes(StandardCharsets.UTF_8));
            console.plain("report: " + options.report.toAbsolutePath());
            return outcome.exitCode();
        } catch (final IOException ex) {
            error("the report cannot be written: " + ex);
            return outcome.and(DrillOutcome.UNKNOWN).exitCode();
        }
    }

    /** An earlier report is evidence, and is never overwritten. */
    private void createReport(final String page) {
        try {
            Files.writeString(options.report, page, StandardOpenOption.CREATE_NEW);
        } catch (final FileAlreadyExistsException ex) {
            throw new UserError("--report " + options.report + " already exists");
        } catch (final IOException ex) {
            throw new UserError("--report " + options.report + " cannot be written: " + ex);
        }
    }

    private void error(final String message) {
        spec.commandLine().getErr().println("exchange: " + message);
        spec.commandLine().getErr().flush();
    }

    /** Lets the drill end in order after Ctrl-C. Only a halt can still set the exit code then. */
    private static void windUp(final Waits waits, final CompletableFuture<Integer> exitCode) {
        waits.interrupt();
        Runtime.getRuntime()
                .halt(exitCode.completeOnTimeout(DrillOutcome.UNKNOWN.exitCode(), WIND_UP_S, TimeUnit.SECONDS)
                        .join());
    }
}
