package io.unidatum.exchange.client.view;

/**
 * An account's balance of one asset. Amounts are in units of 10<sup>-8</sup>.
 *
 * @param held the amount held for open orders and withdrawals.
 * @param sequence the global sequence of the event that last changed the balance; the state image's if it has not
 *     changed since.
 */
public record BalanceView(long account, int assetId, long available, long held, long sequence) {
    /** Returns the sum of the available and held amounts. */
    public long total() {
        return available + held;
    }

    boolean isZero() {
        return available == 0 && held == 0;
    }
}
