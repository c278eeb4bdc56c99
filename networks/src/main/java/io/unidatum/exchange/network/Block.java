package io.unidatum.exchange.network;

import java.util.List;
import java.util.Map;

/**
 * A block, as far as it matters here. All of it is told, whoever it concerns.
 *
 * @param parent hash of the block before.
 * @param arrivals that can be deposits: at most one for each transaction, address and asset.
 * @param changes of what addresses have. Where there are coins, only those that are made: a block does not say what the
 *     spent ones were worth.
 * @param coins that were made; none on networks without coins.
 * @param spent ids of the transactions that have spent coins, by coin.
 * @param doubts transactions that the node could not report in full.
 */
public record Block(
        long height,
        String hash,
        String parent,
        List<Arrival> arrivals,
        List<Change> changes,
        List<Coin> coins,
        Map<String, String> spent,
        List<Doubt> doubts) {
    public boolean has(final String transaction) {
        return changes.stream().anyMatch(change -> change.transaction().equals(transaction));
    }

    /** Whether the node has reported a transaction's outcome, so that a payment that is missing has not happened. */
    public boolean hasOutcome(final String transaction) {
        return has(transaction)
                && doubts.stream().noneMatch(doubt -> doubt.transaction().equals(transaction) && !doubt.hasReceipt());
    }

    /** Whether a transaction has brought an address some of an asset. Its success alone does not say so. */
    public boolean pays(final String transaction, final String address, final String asset) {
        return changes.stream()
                .anyMatch(change -> change.transaction().equals(transaction)
                        && change.address().equals(address)
                        && change.asset().equals(asset)
                        && change.units().signum() > 0);
    }
}
