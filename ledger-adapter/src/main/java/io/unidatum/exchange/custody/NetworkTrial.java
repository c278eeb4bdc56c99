package io.unidatum.exchange.custody;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Finds out whether the nodes of a network do what the exchange relies on. Only reads; blocks. */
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
     * Looks at a node that no file needs to name yet.
     *
     * @param networks of which the one on the node's chain says what is asked of it; without, what is usual is.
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

    /** Looks at each node. */
    public void run() {
        settings.nodes().forEach(this::run);
        if (settings.nodes().size() == 1) {
            tell(
                    Verdict.BEWARE,
                    settings.name(),
                    "has one node, which could invent deposits: add one of somebody else to nodes");
        }
    }

    private void run(final URI node) {
        final JsonRpc rpc = new JsonRpc(node);
        final String what = settings.name() + " " + rpc.place();
        try {
            look(what, NetworkFile.open(settings, node));
            for (final NetworkAsset asset : settings.assets()) {
                if (asset.contract() != null) {
                    token(what, rpc, asset);
                }
            }
            if (!settings.isBitcoin()) {
                new EthereumPayments(node).price(1);
                tell(Verdict.OK, what, "tells what gas costs");
            }
        } catch (final NodeException ex) {
            tell(Verdict.FAILED, what, ex.getMessage());
        }
    }

    private void look(final String what, final Network node) throws NodeException {
        node.chain();
        final Head head = node.head();
        tell(
                Verdict.OK,
                what,
                "is on chain " + (settings.isBitcoin() ? settings.chain() : settings.chainId()) + ", at block "
                        + head.height());
        final long ageS = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()) - head.timeS();
        if (settings.staleAfterS() > 0 && ageS > settings.staleAfterS()) {
            tell(Verdict.FAILED, what, "its newest block is " + ageS + " s old: is it connected to others?");
        }
        int arrivals = 0;
        long slowestMs = 0;
        for (long height = Math.max(0, head.height() - BLOCKS + 1); height <= head.height(); height++) {
            final long beganNs = System.nanoTime();
            final Optional<Block> block = node.block(height);
            slowestMs = Math.max(slowestMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs));
            arrivals += block.map(known -> known.arrivals().size()).orElse(0);
        }
        tell(
                slowestMs > SLOW_MS ? Verdict.BEWARE : Verdict.OK,
                what,
                "its newest blocks can be read" + (settings.hasTraces() ? " with their traces" : "") + ": " + arrivals
                        + " payments, at most " + slowestMs + " ms for a block");
        try {
            node.block(Math.max(0, head.height() - OLD_BLOCKS));
        } catch (final NodeException ex) {
            tell(
                    Verdict.BEWARE,
                    what,
                    "cannot tell of older blocks, so deposits would wait after a pause: " + ex.getMessage());
        }
    }

    /** Wrong decimals would credit a millionth, or a million times as much. */
    private void token(final String what, final JsonRpc rpc, final NetworkAsset asset) throws NodeException {
        final JsonNode answer = rpc.call("eth_call", Map.of("to", asset.contract(), "data", "0x313ce567"), "latest");
        final String digits = answer.asText().replaceFirst("^0x", "");
        if (digits.isEmpty()) {
            tell(Verdict.FAILED, what, "there is no contract of " + asset.asset() + " at " + asset.contract());
            return;
        }
        final int decimals = new BigInteger(digits, 16).intValue();
        if (decimals == asset.decimals()) {
            tell(Verdict.OK, what, asset.asset() + " has " + decimals + " decimals");
        } else {
            tell(
                    Verdict.FAILED,
                    what,
                    asset.asset() + " has " + decimals + " decimals, not " + asset.decimals()
                            + ": correct NETWORKS_FILE before anybody deposits");
        }
    }

    private void tell(final Verdict verdict, final String what, final String detail) {
        findings.accept(new Finding(verdict, what, detail));
    }
}
