package io.unidatum.exchange.network;

import java.util.List;
import java.util.Map;

/**
 * The transfers in a block, for all addresses and not only the exchange's.
 *
 * @param parent hash of the previous block.
 * @param arrivals potential deposits: at most one for each transaction, address and asset.
 * @param changes balance changes. On Bitcoin only outputs are included, since a block does not contain the input
 *     amounts.
 * @param coins the outputs created; empty on account-based networks.
 * @param spent maps each spent coin's id to the id of the spending transaction.
 * @param doubts transactions that the node could not report in full.
 * @param coldTransactions on Bitcoin, the transactions that pay the cold address, in hex without witnesses, by id.
 */
public record Block(
        long height,
        String hash,
        String parent,
        List<Arrival> arrivals,
        List<Change> changes,
        List<Coin> coins,
        Map<String, String> spent,
        List<Doubt> doubts,
        Map<String, String> coldTransactions) {
    /** Creates a block without {@link #coldTransactions}. */
    public Block(
            final long height,
            final String hash,
            final String parent,
            final List<Arrival> arrivals,
            final List<Change> changes,
            final List<Coin> coins,
            final Map<String, String> spent,
            final List<Doubt> doubts) {
        this(height, hash, parent, arrivals, changes, coins, spent, doubts, Map.of());
    }

    public boolean has(final String transaction) {
        return changes.stream().anyMatch(change -> change.transaction().equals(transaction));
    }

    /** Whether the node reported the transaction's outcome. If so, a payment missing from this block did not happen. */
    public boolean hasOutcome(final String transaction) {
        return has(transaction)
                && doubts.stream().noneMatch(doubt -> doubt.transaction().equals(transaction) && !doubt.hasReceipt());
    }

    /** Whether the transaction transferred the asset to the address. A successful status alone does not prove that. */
    public boolean pays(final String transaction, final String address, final String asset) {
        return changes.stream().anyMatch(change -> change.pays(transaction, address, asset));
    }
}
