package io.unidatum.exchange.cli.operator.status;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.BackupStatusSettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.GatewayStatusSettings;
import io.unidatum.exchange.cli.settings.LedgerSettings;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.decoin.gate.GateContext;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.health.HeapHealth;
import io.unidatum.exchange.vault.VaultContext;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange status}: lists the processes and their health. */
@Command(
        name = "status",
        description = {
            "Shows the processes that 'run' started, and the state of each.",
            "Where 'run' started none: those at CLUSTER_HOSTS, GATEWAY_STATUS, MARKET_DATA_STATUS, LEDGER_STATUS, "
                    + "ACCOUNTS_STATUS, VAULT_URL, DECOIN_GATE_URL and BACKUP_STATUS, on any hosts."
        },
        footer = {"", "Exit code 0 if the exchange is healthy, else 1."})
public final class StatusCommand extends ClusterCommand implements UsesRunningSettings {
    private static final String LINE = "%-14s %8s  %-9s %s%n";
    private static final String BACKUPS = "backups";

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private GatewayStatusSettings gatewayStatus;

    @Mixin
    private PublicTlsSettings tls;

    @Mixin
    private final ComponentSettings<MarketDataContext> marketData = new ComponentSettings<>(new MarketDataContext());

    @Mixin
    private LedgerSettings ledger;

    @Mixin
    private final ComponentSettings<GateContext> gate = new ComponentSettings<>(new GateContext());

    @Mixin
    private final ComponentSettings<AccountsContext> accounts = new ComponentSettings<>(new AccountsContext());

    @Mixin
    private final ComponentSettings<VaultContext> vault = new ComponentSettings<>(new VaultContext());

    @Mixin
    private BackupSettings backup;

    @Mixin
    private BackupStatusSettings backupStatus;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        final LocalDataFolder folder = new LocalDataFolder(data.dataDir());
        final PidFile pids = PidFile.read(folder.pidFile());
        final Map<String, ProcessIdentity> living = pids.liveProcesses();
        if (living.isEmpty()) {
            return elsewhere(out, folder);
        }
        if (!living.containsKey(PidFile.LAUNCHER)) {
            out.println("The launcher has died; 'run' or 'down' stops what it left:");
        }
        final Health.Response health =
                Health.get("http://" + network.connectHost() + ":" + tls.healthPort(gateway) + "/health");
        out.printf(LINE, "PROCESS", "PID", "STATUS", "");
        final List<String> problems = new ArrayList<>();
        for (final String name : names(pids)) {
            final ProcessIdentity identity = living.get(name);
            final String pid = identity == null ? "-" : Long.toString(identity.pid());
            if (identity == null) {
                out.printf(LINE, name, pid, "STOPPED", "");
                problems.add(name + " has stopped");
            } else {
                describe(out, name, pid, health).ifPresent(problems::add);
            }
        }
        for (final String finding : health.components().map(GatewayFindings::of).orElse(List.of())) {
            // A finding has the cause, and so replaces the process's own status.
            problems.removeIf(finding::startsWith);
            problems.add(finding);
        }
        out.println();
        return printVerdict(out, health, problems) ? 0 : 1;
    }

    /** Prints the last lines, and returns whether the exchange is healthy. */
    private static boolean printVerdict(
            final PrintWriter out, final Health.Response gateway, final List<String> problems) {
        final HealthSummary summary = gateway.summary();
        String overall = summary.status().isEmpty() ? "not answering" : summary.status();
        String reason = summary.reason();
        if (ProcessVerdict.isClosed(gateway)) {
            out.println("Note: " + reason + ".");
            reason = "";
        }
        if (ProcessVerdict.isUp(gateway)) {
            overall = problems.isEmpty() ? "healthy" : "degraded";
        }
        reason = reason.isEmpty() ? String.join(", ", problems) : reason;
        out.println("The exchange is " + overall + (reason.isEmpty() ? "." : ": " + StatusLines.oneLine(reason) + "."));
        return overall.equals("healthy");
    }

    private int elsewhere(final PrintWriter out, final LocalDataFolder folder) {
        final StatusLines lines = new StatusLines();
        cluster.members().forEach(member -> lines.add("node-" + member.memberId(), member.status()));
        if (gatewayStatus.all().isEmpty()) {
            lines.addUnnamed(ProcessNames.GATEWAY, local(tls.healthPort(gateway)), "GATEWAY_STATUS");
        }
        lines.addAll(ProcessNames.GATEWAY, gatewayStatus.all());
        lines.addAll(ProcessNames.MARKET_DATA, gateway.publishers());
        lines.addAll(ProcessNames.LEDGER, gateway.ledgerStatus.all());
        lines.addAll(ProcessNames.ACCOUNTS, gateway.accounts());
        if (ledger.custody.vaultUrl != null) {
            lines.addUrls(ProcessNames.VAULT, ledger.custody.vaultUrl.all());
        }
        if (ledger.settlement.gateUrl != null) {
            lines.add(ProcessNames.GATE, ledger.settlement.gateUrl.getHost() + ":" + gate.get().statusPort);
        }
        backupStatus
                .endpoints()
                .ifPresentOrElse(
                        endpoints -> lines.addAll(BACKUPS, endpoints),
                        () -> lines.addUnnamed(BACKUPS, local(backup.statusPort), "BACKUP_STATUS"));
        if (!lines.anyResponds()) {
            out.println("No exchange runs in DATA_DIR=" + folder.root() + ", and none answers at "
                    + String.join(
                            ", ",
                            cluster.members().stream()
                                    .map(MemberEndpoints::status)
                                    .toList()));
            return 1;
        }
        return lines.print(out) ? 0 : 1;
    }

    /** Prints the status line of a process, and returns its problem if the process reports its own health. */
    private Optional<String> describe(
            final PrintWriter out, final String name, final String pid, final Health.Response firstGateway) {
        if (name.startsWith("node-")) {
            final MemberEndpoints member = cluster.members().get(Integer.parseInt(name.substring("node-".length())));
            final Health.Response node = Health.of(member.status());
            out.printf(LINE, name, pid, status(node), StatusLines.ofNode(node));
            return ProcessVerdict.problem(name, node);
        }
        final int dash = name.lastIndexOf('-');
        final boolean isCopy = dash > 0 && name.substring(dash + 1).matches("[0-9]+");
        final int copy = isCopy ? Integer.parseInt(name.substring(dash + 1)) : 0;
        final String part = isCopy ? name.substring(0, dash) : name;
        final Optional<Health.Response> own = statusPort(part, copy).map(port -> Health.of(local(port)));
        final HealthSummary component = own.isEmpty() || part.equals(ProcessNames.GATEWAY)
                ? reportedBy(own.orElse(firstGateway), part.equals(ProcessNames.DEVNET) ? "decoin" : part)
                : own.get().summary();
        out.printf(
                LINE,
                name,
                pid,
                component.status().isEmpty() ? own.map(silent -> "DOWN").orElse("running") : component.status(),
                StatusLines.of(component) + own.map(StatusLines::causes).orElse(""));
        // The first gateway's health is the verdict to which the problems are added.
        return own.filter(response -> !name.equals(ProcessNames.GATEWAY) || component.isStarved())
                .flatMap(response -> ProcessVerdict.problem(name, response));
    }

    /** Returns the port of a process's health; empty for a server, on which the first gateway reports. */
    private Optional<Integer> statusPort(final String part, final int copy) {
        return Optional.ofNullable(
                switch (part) {
                    case ProcessNames.GATEWAY -> tls.healthPort(gateway) + copy;
                    case ProcessNames.MARKET_DATA -> marketData.get().statusPort + copy;
                    case ProcessNames.LEDGER -> ledger.adapter.statusPort + copy;
                    case ProcessNames.ACCOUNTS -> accounts.get().port;
                    case ProcessNames.GATE -> gate.get().statusPort;
                    case ProcessNames.VAULT -> vault.get().port;
                    default -> (Integer) null;
                });
    }

    /** Summarises one component of a gateway's health. */
    private static HealthSummary reportedBy(final Health.Response health, final String component) {
        final HeapHealth heap =
                component.equals(ProcessNames.GATEWAY) ? health.summary().heap() : null;
        return health.components()
                .map(all -> all.condition(component))
                .map(condition -> HealthSummary.of(condition.status().name(), condition.problem(), heap))
                .orElse(HealthSummary.NONE);
    }

    private static String status(final Health.Response response) {
        final String status = response.summary().status();
        return status.isEmpty() ? "DOWN" : status;
    }

    /** Returns the processes that the launcher has started, whether or not they still run, in display order. */
    private static List<String> names(final PidFile pids) {
        final List<String> started = pids.names();
        return Stream.concat(ProcessNames.all().stream().filter(started::contains), started.stream())
                .distinct()
                .filter(name -> !name.equals(PidFile.LAUNCHER))
                .toList();
    }

    private String local(final int port) {
        return network.connectHost() + ":" + port;
    }
}
