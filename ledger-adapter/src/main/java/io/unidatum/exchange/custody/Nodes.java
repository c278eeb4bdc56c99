package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.file.NetworkFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The nodes of a network, of which none is believed alone. Not thread safe. */
final class Nodes {
    private final List<Network> all;
    private final Map<List<Object>, List<Block>> read = new HashMap<>();

    Nodes(final NetworkSettings settings) {
        all = NetworkFile.open(settings);
    }

    Network first() {
        return all.get(0);
    }

    /** Makes sure that all are on the right chain, and returns the hash of its first block. */
    String chain() throws NodeException {
        final String first = first().chain();
        for (final Network node : all.subList(1, all.size())) {
            if (!node.chain().equals(first)) {
                throw new NodeException("the nodes have different chains");
            }
        }
        return first;
    }

    /** How far all of them are. Begins a step: blocks are read anew from now on. */
    Head head() throws NodeException {
        read.clear();
        Head head = first().head();
        for (final Network node : all.subList(1, all.size())) {
            head = head.and(node.head());
        }
        return head;
    }

    /**
     * A block as each node has it; none if one of them lacks it.
     *
     * @param isPlain whether {@link Network#plainBlock} is enough.
     */
    List<Block> blocks(final long height, final boolean isPlain) throws NodeException {
        final List<Object> key = List.of(height, isPlain);
        if (!read.containsKey(key)) {
            final List<Block> blocks = new ArrayList<>();
            for (final Network node : all) {
                (isPlain ? node.plainBlock(height) : node.block(height)).ifPresent(blocks::add);
            }
            // Callers go block by block, and blocks are large.
            read.keySet().removeIf(other -> !other.get(0).equals(height));
            read.put(key, blocks.size() == all.size() ? blocks : List.of());
        }
        return read.get(key);
    }

    /** Whether something holds for a block by the word of every node. */
    boolean confirm(final long height, final boolean isPlain, final Predicate<Block> fact) throws NodeException {
        final List<Block> blocks = blocks(height, isPlain);
        return !blocks.isEmpty() && blocks.stream().allMatch(fact);
    }

    /**
     * Hands a signed transaction to every node, since one could keep it to itself.
     *
     * @return why none has taken it; null if one has.
     */
    String post(final String transaction) {
        String refusal = null;
        boolean isTaken = false;
        for (final Network node : all) {
            try {
                node.post(transaction);
                isTaken = true;
            } catch (final NodeException ex) {
                refusal = ex.getMessage();
            }
        }
        return isTaken ? null : refusal;
    }
}
