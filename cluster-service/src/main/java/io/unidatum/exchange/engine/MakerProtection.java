package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.RollingSum;

/**
 * A market maker's protection in one instrument: its terms, and what its quotes were filled for lately. The window
 * slides in sixteenths, so a fill counts for the whole window and at most a sixteenth longer.
 */
final class MakerProtection extends RollingSum {
    static final int SLOTS = 16;

    final Account account;
    final Instrument instrument;
    final long quantity;
    final long windowNs;

    /** 0: until it is set again. */
    final long freezeNs;

    /** Cluster time until which quotes are refused; 0 if it has never fired. */
    long frozenUntil;

    /** Whether it fires as soon as the order in hand has been matched. */
    boolean isDue;

    MakerProtection(
            final Account account,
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

    /** Whether an account's quotes in an instrument are refused; its position there may be null. */
    static boolean isFrozen(final AccountPosition position, final long now) {
        return position != null && position.protection != null && now < position.protection.frozenUntil;
    }

    long slot(final long time) {
        return time / ((windowNs + SLOTS - 1) / SLOTS);
    }

    /** Counts a fill, and returns whether the window's fills have reached the limit. */
    boolean fill(final long filled, final long now) {
        final long slot = slot(now);
        add(slot, filled);
        return sum(slot - SLOTS, slot) >= quantity;
    }
}
