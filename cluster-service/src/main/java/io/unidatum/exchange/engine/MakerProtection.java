package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.RollingSum;

/**
 * A market maker's protection in one instrument: its settings and the recently filled quantity of its quotes. The
 * window slides in sixteenths, so a fill counts for the whole window and at most a sixteenth longer.
 */
final class MakerProtection extends RollingSum {
    static final int SLOTS = 16;

    final Account account;
    final Instrument instrument;
    final long quantity;
    final long windowNs;

    /** The duration of a freeze; 0 means until the protection is set again. */
    final long freezeNs;

    /** Cluster time until which quotes are refused; 0 if it has never fired. */
    long frozenUntil;

    /** Whether the protection will fire once the current order has been matched. */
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

    /** Whether quotes are currently rejected for a position, which may be null. */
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
