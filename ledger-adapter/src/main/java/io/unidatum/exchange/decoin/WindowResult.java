package io.unidatum.exchange.decoin;

import java.util.List;
import java.util.Map;

/**
 * The result of a netting window.
 *
 * @param read how far the window has read the ledger.
 * @param targets the custody wallet targets that changed, by wallet id.
 * @param bookings the deposits and payouts that reached the ledger since the previous window.
 * @param batch the new batch; null if there were no trades and no transfers.
 */
record WindowResult(
        LedgerReader.Extent read,
        Map<Integer, Long> targets,
        long clearingTarget,
        Bookings bookings,
        List<Wallet> newWallets,
        long lastTradeId,
        Batch batch) {}
