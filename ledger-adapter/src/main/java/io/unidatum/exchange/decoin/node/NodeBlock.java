package io.unidatum.exchange.decoin.node;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A block as reported by a node.
 *
 * @param hash null if the block is unserved, as is {@code previousHash}.
 * @param transactions the transactions that could be parsed.
 * @param unreadable those that could not.
 */
public record NodeBlock(
        long height,
        String hash,
        String previousHash,
        List<NodeTransaction> transactions,
        List<Unreadable> unreadable) {
    /**
     * A transaction that could not be parsed. Its id and recipient are null if they could not be extracted.
     *
     * @param excerpt the start of its JSON.
     */
    public record Unreadable(String id, String recipient, String excerpt) {
        public boolean mayPay(final Set<String> addresses) {
            return recipient == null || addresses.contains(recipient);
        }
    }

    /** Stands for a block that exists, but that the node permanently fails to serve. */
    static NodeBlock unserved(final long height) {
        return unserved(height, List.of());
    }

    static NodeBlock unserved(final long height, final List<NodeTransaction> known) {
        return new NodeBlock(height, null, null, known, List.of());
    }

    /** Whether the node served the block. If not, it may contain any transfer. */
    public boolean isServed() {
        return hash != null;
    }

    /** Whether the block can succeed the one with this hash, which is null if it is unknown. */
    public boolean mayFollow(final String lastHash) {
        return lastHash == null || !isServed() || lastHash.equals(previousHash);
    }

    /** The ids of the block's transactions, as far as they are known. */
    public List<String> transactionIds() {
        return Stream.concat(
                        transactions.stream().map(NodeTransaction::id),
                        unreadable.stream().map(Unreadable::id))
                .filter(Objects::nonNull)
                .toList();
    }
}
