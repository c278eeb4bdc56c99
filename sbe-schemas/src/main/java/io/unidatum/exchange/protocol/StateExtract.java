package io.unidatum.exchange.protocol;

import java.util.List;

/**
 * One page of the response to a {@link StateQuery}, consistent as of the sequence in its header.
 *
 * @param messages consecutive messages of the snapshot schema, from SnapshotHeader to SnapshotEnd. They are grouped by
 *     account rather than in a snapshot's order, and also describe the masters of selected sub-accounts.
 * @param accounts the selected accounts, in the order of the scope.
 * @param next the start of the next page; null if this is the last.
 */
public record StateExtract(byte[] messages, List<Selected> accounts, StateQuery.Cursor next) {
    /** A selected account and its number of open orders, whether or not the page contains them. */
    public record Selected(long account, int openOrders) {}
}
