package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.KeyFile;
import io.unidatum.exchange.cli.settings.LeaseSettings;
import io.unidatum.exchange.cli.settings.NodeKeySettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.node.ElectionOptions;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.NodeStartException;
import io.unidatum.exchange.node.disk.HousekeepingContext;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.settings.Checks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange node}: one member of the cluster. */
@Command(
        name = "node",
        description = "Runs one cluster node, with the state machine, the Raft log and the event journal.",
        footer = {
            "",
            "Example: CLUSTER_HOSTS=host0,host1,host2 CLUSTER_MEMBER_ID=1 BIND_HOST=host1 exchange node",
            "Let only gateways, adapters, operators and the other nodes reach its ports."
        })
public class NodeCommand extends ClusterCommand implements ProcessCommand {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

    @Mixin
    private final ComponentSettings<ExchangeNodeContext> node = new ComponentSettings<>(new ExchangeNodeContext());

    @Mixin
    private final ComponentSettings<ElectionOptions> election = new ComponentSettings<>(new ElectionOptions());

    @Mixin
    private NodeKeySettings nodeKey;

    @Mixin
    private final ComponentSettings<HousekeepingContext> housekeeping =
            new ComponentSettings<>(new HousekeepingContext());

    @Mixin
    LeaseSettings site;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        final int members = cluster.members().size();
        Checks.check(
                node.get().memberId < members,
                "CLUSTER_MEMBER_ID=" + node.get().memberId + ": CLUSTER_HOSTS has the members 0 to " + (members - 1)
                        + " only");
        election.get().adjustDefaults(isGiven);
        election.get().conclude();
        site.check();
    }

    @Override
    public Integer call() {
        final ExchangeNodeContext ctx = context();
        site.reportIfRevoked(ctx);
        return Serving.until("node-" + ctx.memberId, data, () -> site.lease(ctx), serving -> {
            serving.requireUpgradeWindow(activeNodes(ctx));
            ctx.aeronDirectoryName = network.aeronDirectory(data, "node-" + ctx.memberId);
            ctx.housekeeping.key = key();
            ctx.onSnapshotCapacity = serving.checkHeap(HeapModels.node(), capacitySources(ctx))::onCapacity;
            try {
                return launch(serving, ctx);
            } catch (final NodeStartException ex) {
                throw new UserError("node " + node.get().memberId + " cannot start: " + ex.getMessage());
            }
        });
    }

    /** Returns the nodes whose log this process takes part in or copies. */
    List<MemberEndpoints> activeNodes(final ExchangeNodeContext ctx) throws IOException {
        return ctx.members;
    }

    /** Returns the nodes that report the capacity limits against which this process's heap is checked. */
    List<MemberEndpoints> capacitySources(final ExchangeNodeContext ctx) throws IOException {
        return ctx.members;
    }

    AutoCloseable launch(final Serving serving, final ExchangeNodeContext ctx) throws IOException {
        final ExchangeNode running = ExchangeNode.launch(ctx);
        Daemons.start("node-watch", () -> watch(running, serving));
        return running::stop;
    }

    private ExchangeNodeContext context() {
        final ExchangeNodeContext ctx = node.get();
        ctx.members = cluster.members();
        ctx.version = Version.text();
        ctx.idleStrategy = network.idleStrategy();
        ctx.dataDir = data.resolve(ctx.dataDir == null ? Path.of("DATA_DIR", "node-" + ctx.memberId) : ctx.dataDir);
        ctx.election = election.get();
        ctx.housekeeping = housekeeping.get();
        return ctx;
    }

    /** Loads the node key, or returns null if an older deployment has none. The node then cannot report disk usage. */
    private Ed25519Key key() {
        final Path file = data.resolve(nodeKey.keyFile);
        if (!Files.exists(file)) {
            LOG.warn(
                    "NODE_KEY_FILE={} does not exist: this node cannot report a full disk. Create a key with 'exchange "
                            + "keygen {}' and give it its role with 'exchange admin principal node'",
                    file,
                    file);
            return null;
        }
        return KeyFile.load(file, "NODE_KEY_FILE");
    }

    private static void watch(final ExchangeNode running, final Serving serving) {
        Unchecked.await(() -> running.awaitTermination().ifPresent(cause -> serving.failed(String.valueOf(cause))));
    }
}
