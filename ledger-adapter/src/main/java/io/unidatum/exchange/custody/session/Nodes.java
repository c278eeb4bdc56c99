package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.network.file.NetworkFile;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Queries all nodes of a network, so that no single node has to be trusted. Not thread safe. */
public final class Nodes {
    /** The maximum number of deposits cached between scanning and crediting. */
    private static final int MAX_AGREED = 10_000;

    private final NetworkSettings settings;
    private final List<Network> all;
    private final List<EthereumBalances> balances;
    private final Map<Long, List<Optional<String>>> hashes = new HashMap<>();

    /** Maps each deposit that all nodes have reported to the hash of its block, oldest first. */
    private final Map<Arrival, String> agreed = new LinkedHashMap<>();

    private final Map<List<Object>, List<Block>> read = new HashMap<>();

    public Nodes(final NetworkSettings settings) {
        this.settings = settings;
        all = NetworkFile.open(settings);
        balances = settings.nodes().stream().map(EthereumBalances::new).toList();
    }

    public Network first() {
        return all.get(0);
    }

    /** Checks that all nodes are on the configured chain, and returns their {@link Network#chain} result. */
    public String chain() throws NodeException {
        final List<String> firstHashes = AsyncRequest.each(all, Network::chain).stream()
                .filter(chain -> !chain.equals(settings.id()))
                .distinct()
                .toList();
        if (firstHashes.size() > 1) {
            throw new NodeException("the nodes have different chains");
        }
        return firstHashes.isEmpty() ? settings.id() : firstHashes.get(0);
    }

    /** Returns the lowest tip among the nodes. This starts a new step and clears the block caches. */
    public Head head() throws NodeException {
        read.clear();
        hashes.clear();
        return AsyncRequest.each(all, Network::head).stream().reduce(Head::and).orElseThrow();
    }

    /** The balance of an address after a recent block, from each node of an EVM network. */
    public List<BigInteger> balances(final String address, final NetworkAsset asset, final long height)
            throws NodeException {
        return AsyncRequest.each(balances, node -> node.at(address, asset, height));
    }

    /** The lowest balance that any node of an EVM network reports for each address after a recent block. */
    public Map<String, BigInteger> lowestBalances(
            final List<String> addresses, final NetworkAsset asset, final long height) throws NodeException {
        final List<Map<String, BigInteger>> byNode =
                AsyncRequest.each(balances, node -> node.at(addresses, asset, height));
        final Map<String, BigInteger> lowest = new HashMap<>();
        byNode.forEach(each -> each.forEach((address, units) -> lowest.merge(address, units, BigInteger::min)));
        return lowest;
    }

    /**
     * Reads consecutive blocks that all nodes have, and returns every node's version of each. May be called from any
     * thread.
     */
    public List<List<Block>> run(final long from, final int maximum) throws NodeException {
        final List<List<Block>> byNode = AsyncRequest.each(all, node -> node.blocks(from, maximum));
        return IntStream.range(0, byNode.stream().mapToInt(List::size).min().orElseThrow())
                .mapToObj(index ->
                        byNode.stream().map(blocks -> blocks.get(index)).toList())
                .toList();
    }

    /**
     * Remembers a deposit that all nodes have reported, because they may have pruned its trace by the time it is
     * confirmed.
     */
    public void onAgreed(final Arrival deposit, final String blockHash) {
        agreed.put(deposit, blockHash);
        if (agreed.size() > MAX_AGREED) {
            agreed.remove(agreed.keySet().iterator().next());
        }
    }

    /** Whether all nodes have reported a deposit to this process, in the block that they still have at this height. */
    boolean haveAgreed(final Arrival deposit, final long height) throws NodeException {
        if (!agreed.containsKey(deposit)) {
            return false;
        }
        return hash(height).equals(Optional.of(agreed.get(deposit)));
    }

    /** The hash of a block as the nodes have it in this step; empty if they differ, or one lacks it. */
    public Optional<String> hash(final long height) throws NodeException {
        if (!hashes.containsKey(height)) {
            hashes.put(height, AsyncRequest.each(all, node -> node.hash(height)));
        }
        final List<Optional<String>> versions = hashes.get(height);
        return Set.copyOf(versions).size() == 1 ? versions.get(0) : Optional.empty();
    }

    /** Whether {@link Network#hasUnspent} holds for every node. */
    boolean haveUnspent(final Arrival deposit, final long height, final Set<String> coins) throws NodeException {
        return !AsyncRequest.each(all, node -> node.hasUnspent(deposit, height, coins))
                .contains(false);
    }

    /**
     * Returns each node's version of a block; empty if any node lacks it.
     *
     * @param isPlain whether {@link Network#plainBlock} is enough.
     */
    List<Block> blocks(final long height, final boolean isPlain) throws NodeException {
        final List<Object> key = List.of(height, isPlain);
        if (!read.containsKey(key)) {
            // Cache only one height: callers work in height order, and blocks are large.
            read.keySet().removeIf(other -> !other.get(0).equals(height));
            final List<Block> blocks =
                    AsyncRequest.each(all, node -> isPlain ? node.plainBlock(height) : node.block(height)).stream()
                            .flatMap(Optional::stream)
                            .toList();
            read.put(key, blocks.size() == all.size() ? blocks : List.of());
        }
        return read.get(key);
    }

    /** Whether every node's version of a block satisfies the predicate. */
    public boolean confirm(final long height, final boolean isPlain, final Predicate<Block> fact) throws NodeException {
        final List<Block> blocks = blocks(height, isPlain);
        return !blocks.isEmpty() && blocks.stream().allMatch(fact);
    }

    /** Broadcasts a signed transaction to every node. */
    public Broadcast post(final String transaction) {
        return Broadcast.to(all, transaction);
    }
}
