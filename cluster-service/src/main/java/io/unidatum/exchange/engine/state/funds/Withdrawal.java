package io.unidatum.exchange.engine.state.funds;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.state.assets.Asset;

/**
 * An open withdrawal. Its amount and fee are held until it completes or fails.
 *
 * @param time the cluster time of the request, in ns.
 * @param beneficiary may be empty.
 */
public record Withdrawal(
        long id, int account, Asset asset, long amount, long fee, long time, FixedText address, String beneficiary) {
    /** Returns the amount plus the fee. The sum cannot overflow, because the account's balance covered it. */
    public long hold() {
        return amount + fee;
    }
}
