package io.unidatum.exchange.cli.operator.status;

import io.unidatum.exchange.accounts.AccountsContext;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.PidFile;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.cli.running.ProcessNames;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange status}: lists the processes and their health. */
@Command(
        name = "status",
        description = {
            "Shows the processes that 'run' started, and the state of each.",
            "Where 'run' started none: those at CLUSTER_HOSTS, GATEWAY_STATUS, MARKET_DATA_STATUS, LEDGER_STATUS and "
                    + "ACCOUNTS_STATUS, on any hosts."
        },
        footer = {"", "Exit code 0 if the exchange is healthy, else 1."})
public final class StatusCommand extends ClusterCommand implements UsesRunningSettings {
    private static final String LINE = "%-14s %8s  %-9s %s%n";

    /** Name prefixes of the processes that the first gateway's health does not cover. */
    private static final List<String> UNWATCHED =
            List.of(ProcessNames.GATEWAY + "-", ProcessNames.ACCOUNTS, ProcessNames.VAULT, ProcessNames.GATE);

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

    /** Creates the command; picocli injects its options. */
    public StatusCommand() {}

    @Override
    public Integer call() {
        final PrintWriter out = out();
        final LocalDataFolder folder = new LocalDataFolder(data.dataDir());
        final Map<String, ProcessIdentity> living =
                PidFile.read(folder.pidFile()).liveProcesses();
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
        for (final String name : names(living)) {
            final ProcessIdentity identity = living.get(name);
            final String pid = identity == null ? "-" : Long.toString(identity.pid());
            if (identity == null) {
                out.printf(LINE, name, pid, "STOPPED", "");
            } else {
                problemOf(name, describe(out, name, pid, health)).ifPresent(problems::add);
            }
        }
        final HealthSummary summary = health.summary();
        final String reported = summary.status();
        final String overall = reported.equals("healthy") && !problems.isEmpty() ? "degraded" : reported;
        health.components().map(GatewayFindings::of).ifPresent(problems::addAll);
        out.println();
        final String reason = summary.reason().isEmpty() ? String.join(", ", problems) : summary.reason();
        out.println("The exchange is " + (overall.isEmpty() ? "not answering" : overall)
                + (reason.isEmpty() ? "." : ": " + reason + "."));
        return overall.equals("healthy") ? 0 : 1;
    }

    private int elsewhere(final PrintWriter out, final LocalDataFolder folder) {
        final StatusLines lines = new StatusLines();
        cluster.members().forEach(member -> lines.add("node-" + member.memberId(), member.status()));
        lines.addAll(ProcessNames.GATEWAY, gatewayStatus.all());
        lines.addAll(ProcessNames.MARKET_DATA, gateway.marketDataStatus.all());
        lines.addAll(ProcessNames.LEDGER, gateway.ledgerStatus.all());
        lines.addAll(ProcessNames.ACCOUNTS, gateway.accounts());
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

    /**
     * Returns a problem that the gateway's health may not show: the process is out of heap, or it does not respond and
     * the gateway does not monitor it.
     */
    private static Optional<String> problemOf(final String name, final HealthSummary health) {
        if (health.isStarved()) {
            return Optional.of(name + " is out of heap");
        }
        final boolean isSilent = health.status().isEmpty() && UNWATCHED.stream().anyMatch(name::startsWith);
        return isSilent ? Optional.of(name + " does not answer") : Optional.empty();
    }

    /** Prints the status line of a process and returns its health. */
    private HealthSummary describe(
            final PrintWriter out, final String name, final String pid, final Health.Response health) {
        if (name.startsWith("node-")) {
            final MemberEndpoints member = cluster.members().get(Integer.parseInt(name.substring("node-".length())));
            final Health.Response node = Health.of(member.status());
            out.printf(LINE, name, pid, status(node), StatusLines.ofNode(node));
            return node.summary();
        }
        final HealthSummary component = component(name, health);
        out.printf(
                LINE,
                name,
                pid,
                component.status().isEmpty() ? "running" : component.status(),
                StatusLines.of(component));
        return component;
    }

    /** Returns a component's health. Exchange processes are queried directly; the first gateway reports the others. */
    private HealthSummary component(final String name, final Health.Response health) {
        final int dash = name.lastIndexOf('-');
        final boolean isCopy = dash > 0 && name.substring(dash + 1).matches("[0-9]+");
        final int copy = isCopy ? Integer.parseInt(name.substring(dash + 1)) : 0;
        final String part = isCopy ? name.substring(0, dash) : name;
        return switch (part) {
            case ProcessNames.GATEWAY ->
                reportedBy(Health.of(network.connectHost() + ":" + (tls.healthPort(gateway) + copy)), part);
            case ProcessNames.MARKET_DATA ->
                Health.of(network.connectHost() + ":" + (marketData.get().statusPort + copy))
                        .summary();
            case ProcessNames.LEDGER ->
                Health.of(network.connectHost() + ":" + (ledger.adapter.statusPort + copy))
                        .summary();
            case ProcessNames.ACCOUNTS ->
                Health.of(network.connectHost() + ":" + accounts.get().port).summary();
            case ProcessNames.GATE ->
                Health.of(network.connectHost() + ":" + gate.get().statusPort).summary();
            case ProcessNames.VAULT ->
                Health.of(network.connectHost() + ":" + vault.get().port).summary();
            case ProcessNames.DEVNET -> reportedBy(health, "decoin");
            default -> reportedBy(health, part);
        };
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

    private List<String> names(final Map<String, ProcessIdentity> living) {
        final List<String> names = new ArrayList<>(ProcessNames.all());
        names.removeIf(name -> !living.containsKey(name) && !isAlwaysThere(name));
        living.keySet().stream()
                .filter(name -> !names.contains(name) && !name.equals(PidFile.LAUNCHER))
                .forEach(names::add);
        return names;
    }

    private boolean isAlwaysThere(final String name) {
        if (name.startsWith("node-")) {
            return Integer.parseInt(name.substring("node-".length()))
                    < cluster.members().size();
        }
        return List.of(ProcessNames.GATEWAY, ProcessNames.MARKET_DATA, ProcessNames.LEDGER)
                .contains(name);
    }
}
