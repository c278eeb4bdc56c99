package io.unidatum.exchange.network;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A blockchain as reported by one of its nodes. Each call blocks until the node responds or a timeout expires. Thread
 * safe.
 */
public interface Network {
    /**
     * Checks that the node is on the configured chain and is synced.
     *
     * @return the hash of the chain's first block, or {@link NetworkSettings#id} if the node has pruned that block.
     */
    String chain() throws NodeException;

    /** Returns the chain tip. */
    Head head() throws NodeException;

    /** Returns the block hash at a height; empty if the height is above the tip. */
    Optional<String> hash(long height) throws NodeException;

    /** Returns the block at a height; empty if the height is above the tip. */
    Optional<Block> block(long height) throws NodeException;

    /**
     * Returns as many consecutive blocks as can be read together in bounded memory.
     *
     * @return an empty list if {@code from} is above the tip.
     */
    default List<Block> blocks(final long from, final int maximum) throws NodeException {
        return block(from).stream().toList();
    }

    /** Returns a block without traces. Tracing needs historical state, which most nodes prune within an hour. */
    default Optional<Block> plainBlock(final long height) throws NodeException {
        return block(height);
    }

    /** Streams the transaction ids in the mempool. Networks with short block times report none. */
    default void waiting(final Consumer<String> ids) throws NodeException {}

    /** Returns the arrivals of mempool transactions, skipping those that the node no longer has. */
    default List<Arrival> arrivals(final List<String> waiting) throws NodeException {
        return List.of();
    }

    /**
     * Whether the node's unspent coins prove an arrival, which works even if its block has been pruned.
     *
     * @param height the height of the block that must have created the coins.
     * @param coins ids of the coins recorded for the arrival.
     */
    default boolean hasUnspent(final Arrival arrival, final long height, final Set<String> coins) throws NodeException {
        return false;
    }

    /** Broadcasts a signed transaction. Succeeds if the node already has it, in its mempool or in a block. */
    void post(String transaction) throws NodeException;
}
