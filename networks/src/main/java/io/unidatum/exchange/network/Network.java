package io.unidatum.exchange.network;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A network on which assets come and go, as one of its nodes tells it. Each call blocks until the node has answered,
 * for a bounded time. Thread safe.
 */
public interface Network {
    /**
     * Makes sure that the node is on the right chain and has read it.
     *
     * @return the hash of the chain's first block, or {@link NetworkSettings#id} if the node has pruned that block.
     */
    String chain() throws NodeException;

    /** How far the chain is. */
    Head head() throws NodeException;

    /** The hash of a block; empty if the chain is not that long. */
    Optional<String> hash(long height) throws NodeException;

    /** A block; empty if the chain is not that long. */
    Optional<Block> block(long height) throws NodeException;

    /**
     * Consecutive blocks from a height on: as many as can be read together in bounded memory.
     *
     * @return none if the chain is not that long.
     */
    default List<Block> blocks(final long from, final int maximum) throws NodeException {
        return block(from).stream().toList();
    }

    /** A block without what takes a node's old states to tell, which most nodes forget within an hour. */
    default Optional<Block> plainBlock(final long height) throws NodeException {
        return block(height);
    }

    /** Streams the ids in the node's pool; none where blocks come so quickly that nobody misses them. */
    default void waiting(final Consumer<String> ids) throws NodeException {}

    /** What would arrive by transactions in the pool. Those that have left it are skipped. */
    default List<Arrival> arrivals(final List<String> waiting) throws NodeException {
        return List.of();
    }

    /**
     * Whether the node's unspent coins prove an arrival, which works even if its block has been pruned.
     *
     * @param height of the block that must have made the coins.
     * @param coins ids of the coins that are said to make up the arrival.
     */
    default boolean hasUnspent(final Arrival arrival, final long height, final Set<String> coins) throws NodeException {
        return false;
    }

    /** Sends what was signed. That the node knows it already, or has it in a block, is no error. */
    void post(String transaction) throws NodeException;
}
