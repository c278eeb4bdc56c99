package io.unidatum.exchange.settlement.decoin;

import java.util.List;

/** A block as a node shows it. */
public record NodeBlock(long height, String hash, String previousHash, List<NodeTransaction> transactions) {
    /** The ids of the block's transactions, in order. */
    public List<String> transactionIds() {
        return transactions.stream().map(NodeTransaction::id).toList();
    }
}
