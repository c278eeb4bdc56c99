package io.unidatum.exchange.client.view;

/** An account's balance of one asset. Mutable; read it only on the view's thread. */
public final class BalanceView {
    private final long account;
    private final int assetId;
    private long available;
    private long held;
    private long sequence;

    BalanceView(final long account, final int assetId) {
        this.account = account;
        this.assetId = assetId;
    }

    public long account() {
        return account;
    }

    public int assetId() {
        return assetId;
    }

    /** The available amount, in units of 10<sup>-8</sup>. */
    public long available() {
        return available;
    }

    /** The amount held for open orders and withdrawals, in units of 10<sup>-8</sup>. */
    public long held() {
        return held;
    }

    /** Available and held together, in units of 10<sup>-8</sup>. */
    public long total() {
        return available + held;
    }

    /**
     * The global sequence of the event that last changed the balance; the state image's if it has not changed since.
     */
    public long sequence() {
        return sequence;
    }

    void set(final long newAvailable, final long newHeld, final long atSequence) {
        this.available = newAvailable;
        this.held = newHeld;
        this.sequence = atSequence;
    }
}
