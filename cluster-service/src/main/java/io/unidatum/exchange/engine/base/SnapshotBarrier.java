package io.unidatum.exchange.engine.base;

import java.util.function.Supplier;

/**
 * The write barrier of a snapshot in progress; see {@code SnapshotCapture}. Code must preserve an item before it
 * changes anything that the item contributes to a snapshot. Preserving early or twice is harmless, so the look-ups of
 * {@code AccountRegistry} and {@code OpenOrders} do it for their callers. When no snapshot is in progress, each call
 * only tests a flag.
 */
public final class SnapshotBarrier {
    /** A part of the state that is an object instead of a record: a sender, a spending limit or a day's key. */
    public interface Item {}

    /** A snapshot in progress. Each method copies an item, unless the snapshot already has it. */
    public interface Capture {
        void preserveAccount(int account);

        void preserveOrder(int order);

        void preserve(Item item);

        void preserveApiKey(long id);

        void preserveRequests(int slot);

        /** Scans until it has visited this many items or copied this many messages. Returns whether it is done. */
        boolean advance(int limit);
    }

    /** The snapshot in progress, or null. */
    private Capture capture;

    /** Whether there is a capture. Reading a flag needs none of the garbage collector's barriers. */
    private boolean isActive;

    private int number;

    /** Counts the snapshots begun. Not part of the replicated state. */
    public int number() {
        return number;
    }

    public boolean isActive() {
        return isActive;
    }

    /** Begins a snapshot. Its capture is created once it has its {@link #number}. */
    public void begin(final Supplier<Capture> factory) {
        number++;
        capture = factory.get();
        isActive = true;
    }

    /** Continues the snapshot in progress; see {@link Capture#advance}. Returns whether that has ended it. */
    public boolean advance(final int limit) {
        if (capture.advance(limit)) {
            end();
        }
        return !isActive;
    }

    public void end() {
        capture = null;
        isActive = false;
    }

    /** Preserves an account, which may be NO_ACCOUNT, and its master. Returns the account. */
    public int preserveAccount(final int account) {
        if (isActive && account != RecordTable.NONE) {
            capture.preserveAccount(account);
        }
        return account;
    }

    /** Preserves an order, which may be NO_ORDER, its account and the orders tied to it. Returns the order. */
    public int preserveOrder(final int order) {
        if (isActive && order != RecordTable.NONE) {
            capture.preserveOrder(order);
        }
        return order;
    }

    /** Preserves an item, which may be null. Returns the item. */
    public <T extends Item> T preserve(final T item) {
        if (isActive && item != null) {
            capture.preserve(item);
        }
        return item;
    }

    /**
     * Preserves the owner of a deadline. Instruments need no barrier, because a snapshot begins by copying them. An
     * expired order is preserved when it is cancelled.
     */
    public void preserveTimed(final Timed item) {
        preserveAccount(item.owner());
    }

    public void preserveApiKey(final long id) {
        if (isActive) {
            capture.preserveApiKey(id);
        }
    }

    /** Preserves one list of the {@code RequestWheel}. Appending to a list needs no barrier. */
    public void preserveRequests(final int slot) {
        if (isActive) {
            capture.preserveRequests(slot);
        }
    }
}
