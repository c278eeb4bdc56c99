package io.unidatum.exchange.decoin;

import java.util.List;

/**
 * The batch produced by one netting window.
 *
 * @param trades the number of DEC trades covered.
 * @param root their Merkle root; null if there are none.
 * @param oldestTradeMs the time of the earliest trade; 0 if there are none.
 * @param transfers the transfers to post; empty if everything netted out.
 */
record Batch(
        long id,
        long sequence,
        long afterTradeId,
        long lastTradeId,
        long trades,
        byte[] root,
        long oldestTradeMs,
        List<OpenTransfer> transfers) {
    long amount() {
        long amount = 0;
        for (final OpenTransfer transfer : transfers) {
            amount += transfer.amount();
        }
        return amount;
    }
}
