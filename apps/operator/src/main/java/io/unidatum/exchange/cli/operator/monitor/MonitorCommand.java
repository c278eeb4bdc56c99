package io.unidatum.exchange.cli.operator.monitor;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.GatewayStatusSettings;
import io.unidatum.exchange.cli.settings.InstanceCountSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange monitor}: shows a periodically refreshed summary of the running exchange. */
@Command(
        name = "monitor",
        description = {
            "Shows orders and trades a second, latency, and for each process its role, lag in events, memory "
                    + "and processor time.",
            "Refreshes until Ctrl-C. Works wherever the processes' status ports can be reached."
        },
        footer = {"", "Exit code 1 if at the end a process did not answer, or there was no leader."})
public final class MonitorCommand extends ClusterCommand implements UsesRunningSettings {
    private static final String CLEAR = "\033[H\033[2J";
    private static final String LINE = "%-16s %-9s %-9s %12s %8s %10s %6s%n";

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private GatewayStatusSettings gatewayStatus;

    @Mixin
    private InstanceCountSettings copies;

    @Option(
            names = "--gateway",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "The gateways' REST or status ports. Default: GATEWAY_STATUS, else those of 'run'.")
    private List<String> gateways;

    @Option(names = "--every", paramLabel = "SECONDS", defaultValue = "2", description = "Time between two refreshes.")
    private int seconds;

    @Option(
            names = "--times",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description = "Number of refreshes; 0: until Ctrl-C.")
    private int times;

    @Option(names = "--once", description = "Show the state once, without rates.")
    private boolean once;

    @Override
    public Integer call() throws InterruptedException {
        if (seconds < 1 || times < 0) {
            throw new UserError("--every must be at least 1, and --times at least 0");
        }
        final PrintWriter out = out();
        final List<MonitoredProcess> processes = processes();
        StatusSample status = StatusSample.at(processes);
        if (once) {
            out.print(table(status.report(status)));
            out.flush();
            return isHealthy(status) ? 0 : 1;
        }
        final boolean isTerminal = System.console() != null;
        for (int i = 0; times == 0 || i < times; i++) {
            TimeUnit.SECONDS.sleep(seconds);
            final StatusSample next = StatusSample.at(processes);
            out.print((isTerminal ? CLEAR : "") + text(next.report(status)));
            out.println();
            out.flush();
            status = next;
        }
        return isHealthy(status) ? 0 : 1;
    }

    static String text(final Map<String, Object> report) {
        return String.format(
                        "%s  orders %s /s   trades %s /s   order latency: median %s ms, p99 %s ms%n%n",
                        LocalTime.now().truncatedTo(ChronoUnit.SECONDS),
                        report.get("orders"),
                        report.get("trades"),
                        report.get("median"),
                        report.get("slowest"))
                + table(report);
    }

    private static String table(final Map<String, Object> report) {
        final StringBuilder text = new StringBuilder(
                String.format(LINE, "PROCESS", "STATUS", "ROLE", "SEQUENCE", "BEHIND", "MEMORY", "CPU"));
        for (final Object process : (List<?>) report.get("processes")) {
            final Map<?, ?> row = (Map<?, ?>) process;
            text.append(String.format(
                    LINE,
                    row.get("name"),
                    row.get("status"),
                    row.get("role"),
                    row.get("sequence"),
                    row.get("behind"),
                    row.get("memory") + " MiB",
                    row.get("cpu") + " %"));
        }
        return text.toString();
    }

    private static boolean isHealthy(final StatusSample status) {
        return status.facts().stream().allMatch(facts -> facts.health().ok())
                && status.facts().stream()
                        .anyMatch(facts -> facts.health().node().isLeader());
    }

    private List<MonitoredProcess> processes() {
        final List<String> known = gatewayStatus.orLocal(network.connectHost(), gateway.ctx.restPort, copies.gateways);
        return MonitoredProcess.all(cluster.members(), gateways == null ? known : gateways, gateway);
    }
}
