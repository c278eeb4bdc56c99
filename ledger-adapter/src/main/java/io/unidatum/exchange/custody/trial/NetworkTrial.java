package io.unidatum.exchange.custody.trial;

import io.unidatum.exchange.custody.session.Nodes;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import io.unidatum.exchange.runtime.Plural;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Checks that a network's nodes support everything that the exchange needs. The checks are read-only and blocking. */
public final class NetworkTrial {
    private static final int BLOCKS = 5;
    private static final int OLD_BLOCKS = 1_000;
    private static final long SLOW_MS = 2_000;

    private final NetworkSettings settings;
    private final Consumer<Finding> findings;

    public NetworkTrial(final NetworkSettings settings, final Consumer<Finding> findings) {
        this.settings = settings;
        this.findings = findings;
    }

    /**
     * Checks a node, which need not be configured yet.
     *
     * @param networks the configured networks. The one on the node's chain sets the requirements; if there is none,
     *     defaults apply.
     */
    public static void run(final URI node, final List<NetworkSettings> networks, final Consumer<Finding> findings) {
        try {
            final NetworkSettings usual = NetworkFile.usual(node);
            final NetworkSettings settings = networks.stream()
                    .filter(network -> network.id().equals(usual.id()))
                    .findFirst()
                    .orElse(usual);
            new NetworkTrial(settings, findings).run(node);
        } catch (final NodeException ex) {
            findings.accept(new Finding(Verdict.FAILED, "node", ex.getMessage()));
        }
    }

    /** Checks each configured node, then compares their chains. */
    public void run() {
        settings.nodes().forEach(this::run);
        if (settings.nodes().size() == 1) {
            report(
                    Verdict.BEWARE,
                    settings.name(),
                    "has one node, which could invent deposits: add an independent provider to nodes");
        } else {
            compareNodes();
        }
    }

    /** Compares block hashes, since a fork has the same chain id as its origin. */
    private void compareNodes() {
        try {
            final Nodes nodes = new Nodes(settings);
            nodes.chain();
            final long height = Math.max(0, nodes.head().height() - BLOCKS);
            if (Set.copyOf(AsyncRequest.each(NetworkFile.open(settings), node -> node.hash(height)))
                            .size()
                    == 1) {
                report(Verdict.OK, settings.name(), "all nodes have the same block " + height);
            } else {
                report(Verdict.FAILED, settings.name(), "the nodes have different chains at block " + height);
            }
        } catch (final NodeException ex) {
            report(Verdict.FAILED, settings.name(), ex.getMessage());
        }
    }

    private void run(final URI node) {
        final JsonRpc rpc = new JsonRpc(node);
        final String what = settings.name() + " " + rpc.place();
        try {
            checkRecentBlocks(what, NetworkFile.open(settings, node));
            if (!settings.isBitcoin()) {
                new EthereumTrial(settings, node, what, findings).run();
            }
            new MethodTrial(settings, rpc, what, findings).run();
        } catch (final NodeException ex) {
            report(Verdict.FAILED, what, ex.getMessage());
        }
    }

    private void checkRecentBlocks(final String what, final Network node) throws NodeException {
        node.chain();
        final Head head = node.head();
        report(
                Verdict.OK,
                what,
                "is on chain " + (settings.isBitcoin() ? settings.chain() : settings.chainId()) + ", at block "
                        + head.height());
        final long ageS = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()) - head.timeS();
        if (settings.staleAfterS() > 0 && ageS > settings.staleAfterS()) {
            report(Verdict.FAILED, what, "its newest block is " + ageS + " s old: is it connected to others?");
        }
        int arrivals = 0;
        long slowestMs = 0;
        for (long height = Math.max(0, head.height() - BLOCKS + 1); height <= head.height(); height++) {
            final long beganNs = System.nanoTime();
            final Optional<Block> block = node.block(height);
            slowestMs = Math.max(slowestMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs));
            arrivals += block.map(known -> known.arrivals().size()).orElse(0);
        }
        report(
                slowestMs > SLOW_MS ? Verdict.BEWARE : Verdict.OK,
                what,
                "its newest blocks can be read: " + Plural.of(arrivals, "payment") + ", at most " + slowestMs
                        + " ms for a block");
        checkOldBlock(what, node, Math.max(1, head.height() - OLD_BLOCKS), head);
        if (settings.firstBlock() != null) {
            checkOldBlock(what, node, settings.firstBlock(), head);
        }
    }

    private void checkOldBlock(final String what, final Network node, final long height, final Head head) {
        if (height > head.height()) {
            return;
        }
        try {
            final Block block = node.block(height).orElseThrow(() -> new NodeException("it lacks the block"));
            if (!block.doubts().isEmpty()) {
                report(
                        Verdict.BEWARE,
                        what,
                        "cannot trace the older block " + height
                                + ", so what contracts pay during a long pause of the ledger would be set aside");
            }
        } catch (final NodeException ex) {
            report(
                    Verdict.BEWARE,
                    what,
                    "cannot serve the older block " + height + ", so reading could not resume there: "
                            + ex.getMessage());
        }
    }

    private void report(final Verdict verdict, final String what, final String detail) {
        findings.accept(new Finding(verdict, what, detail));
    }
}
