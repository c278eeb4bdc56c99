package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.protocol.RollingSum;

/**
 * A market maker's protection in one instrument: its settings and the recently filled quantity of its quotes. The
 * window advances in steps of 1/16 of its length, so a fill is counted for the full window plus at most one step.
 */
public final class MakerProtection extends RollingSum {
    public static final int SLOTS = 16;

    public final int account;
    public final Instrument instrument;
    public final long quantity;
    public final long windowNs;

    /** The duration of a freeze; 0 means until the protection is set again. */
    public final long freezeNs;

    private long frozenUntil;
    private boolean isDue;

    public MakerProtection(
            final int account,
            final Instrument instrument,
            final long quantity,
            final long windowNs,
            final long freezeNs) {
        super(SLOTS);
        this.account = account;
        this.instrument = instrument;
        this.quantity = quantity;
        this.windowNs = windowNs;
        this.freezeNs = freezeNs;
    }

    /** The cluster time until which quotes are rejected; 0 if the protection has never fired. */
    public long frozenUntil() {
        return frozenUntil;
    }

    public void frozenUntil(final long value) {
        frozenUntil = value;
    }

    /** Whether the protection will fire once the current order has been matched. */
    public boolean isDue() {
        return isDue;
    }

    public void isDue(final boolean value) {
        isDue = value;
    }

    /** Whether quotes are currently rejected for a position, which may be null. */
    public static boolean isFrozen(final AccountPosition position, final long now) {
        return position != null && position.protection() != null && now < position.protection().frozenUntil;
    }

    public long slot(final long time) {
        return time / ((windowNs + SLOTS - 1) / SLOTS);
    }

    /** Counts a fill, and returns whether the window's fills have reached the limit. */
    public boolean fill(final long filled, final long now) {
        final long slot = slot(now);
        add(slot, filled);
        return sum(slot - SLOTS, slot) >= quantity;
    }
}
