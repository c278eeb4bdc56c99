package io.unidatum.exchange.drills.journal;

/** An account's balance of one asset, in units of 10<sup>-8</sup>. */
public record Balance(long available, long held) {
    public static final Balance NOTHING = new Balance(0, 0);

    public long total() {
        return available + held;
    }
}
