package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.GatewayStatusSettings;
import io.unidatum.exchange.cli.settings.InstanceCountSettings;
import io.unidatum.exchange.cli.settings.InstanceSettings;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange admin capacity}: shows and sets the limits on the state that customers can create. */
@Command(
        name = "capacity",
        description = {
            "Shows the exchange's limits, their use, and the heap that each process needs. Options set new limits.",
            "Lowering a limit removes nothing. Raising one is refused unless every process has the heap for it."
        })
public final class CapacityAction extends AdminAction implements UsesRunningSettings {
    @Mixin
    private CapacityOptions limits;

    @Option(names = ActionForm.REASON, paramLabel = "TEXT", description = "Reason, for the journal")
    private String reason = "";

    @Option(names = "--dry-run", description = "Show the heaps that the new limits need, and change nothing")
    private boolean isDryRun;

    @Option(names = "--force", description = "Set the limits even if a heap is too small or unknown")
    private boolean isForced;

    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private GatewayStatusSettings gatewayStatus;

    @Mixin
    private PublicTlsSettings tls;

    @Mixin
    private InstanceCountSettings instances;

    @Override
    protected Declaration declaration() {
        return Declaration.commandLineOnly(Fate.REPORTED);
    }

    @Override
    protected boolean sendsCommands() {
        return !limits.isEmpty() && !isDryRun;
    }

    @Override
    public void run(final OperatorClient client) {
        final ClusterCapacity present = ClusterCapacity.read(cluster.members(), 0);
        final CapacityFacts before = present.facts();
        final Capacity changes = limits.changes(present);
        final CapacityFacts after = before.withLimits(Capacity.of(
                resource -> changes.get(resource) == 0 ? before.limits().get(resource) : changes.get(resource)));
        final List<ProcessReport> processes = processes(present.nodes());
        CapacityTables.print(out(), after, processes);
        if (!sendsCommands()) {
            return;
        }
        if (after.limits().equals(Capacity.INITIAL)) {
            throw new UserError("with exactly these limits, the exchange would count as having none: lower one");
        }
        // Lowering limits is the remedy for a small heap, so it must work while processes are failing.
        final boolean isRaised =
                !before.isLimited() || !before.limits().max(changes).equals(before.limits());
        if (isRaised && !isForced) {
            requireHeaps(after, processes);
        }
        final long sequence = apply(client, AdminRequests.setCapacity(changes, reason(reason)))
                .lastSequence();
        out().println("The limits are set (sequence " + sequence + ")");
        // Nodes refresh their health reports periodically. Wait for a report that includes this change, so that the
        // operator's next command sees the new limits.
        ClusterCapacity.read(cluster.members(), sequence);
    }

    private static void requireHeaps(final CapacityFacts facts, final List<ProcessReport> processes) {
        final String problems = processes.stream()
                .filter(process -> !process.canHold(facts))
                .map(process -> process.name() + " " + process.problem(facts))
                .collect(Collectors.joining("; "));
        if (!problems.isEmpty()) {
            throw new UserError("the limits are unchanged: " + problems + ". Correct this first, or add --force");
        }
    }

    private List<ProcessReport> processes(final List<ProcessReport> nodes) {
        final List<ProcessReport> processes = new ArrayList<>(nodes);
        add(
                processes,
                ProcessNames.GATEWAY,
                gatewayStatus.orLocal(network.connectHost(), tls.healthPort(gateway), instances.gateways));
        add(processes, ProcessNames.MARKET_DATA, gateway.publishers());
        add(processes, ProcessNames.LEDGER, gateway.ledgerStatus.all());
        return processes;
    }

    private static void add(final List<ProcessReport> processes, final String name, final List<String> endpoints) {
        for (int i = 0; i < endpoints.size(); i++) {
            processes.add(ProcessReport.fetch(InstanceSettings.name(name, i), endpoints.get(i)));
        }
    }
}
