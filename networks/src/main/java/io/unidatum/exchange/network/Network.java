package io.unidatum.exchange.network;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A network on which assets come and go, as one of its nodes tells it. Each call blocks until the node has answered,
 * for a bounded time. Thread safe.
 */
public interface Network {
    /** Makes sure that the node is on the right chain and has read it; returns the hash of the chain's first block. */
    String chain() throws NodeException;

    /** How far the chain is. */
    Head head() throws NodeException;

    /** The hash of a block; empty if the chain is not that long. */
    Optional<String> hash(long height) throws NodeException;

    /** A block; empty if the chain is not that long. */
    Optional<Block> block(long height) throws NodeException;

    /** A block without what takes a node's old states to tell, which most nodes forget within an hour. */
    default Optional<Block> plainBlock(final long height) throws NodeException {
        return block(height);
    }

    /** The ids of transactions that wait for a block; none where blocks come so quickly that nobody misses them. */
    default Set<String> waiting() throws NodeException {
        return Set.of();
    }

    /** What would arrive by a transaction that waits. */
    default List<Arrival> arrivals(final String waiting) throws NodeException {
        return List.of();
    }

    /** Sends what was signed. That the node knows it already, or has it in a block, is no error. */
    void post(String transaction) throws NodeException;
}
