package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.state.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.OrderRecords.NO_ORDER;

import java.util.function.Supplier;

/**
 * The write barrier of a snapshot in progress; see {@code SnapshotCapture}. Code must preserve an item before it
 * changes anything that the item contributes to a snapshot. Preserving early or twice is harmless, so the look-ups of
 * {@link AccountRegistry} and {@link OpenOrders} do it for their callers. When no snapshot is in progress, each call
 * only tests a flag.
 */
public final class SnapshotBarrier {
    /** A snapshot in progress. Each method copies an item, unless the snapshot already has it. */
    public interface Capture {
        void preserveAccount(int account);

        void preserveOrder(int order);

        void preserve(Sender sender);

        void preserve(KeySpendingLimit limit);

        void preserveApiKey(long id);

        void preserveDay(WithdrawalDays.Key day);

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
        if (isActive && account != NO_ACCOUNT) {
            capture.preserveAccount(account);
        }
        return account;
    }

    /** Preserves an order, which may be NO_ORDER, its account and the orders tied to it. Returns the order. */
    public int preserveOrder(final int order) {
        if (isActive && order != NO_ORDER) {
            capture.preserveOrder(order);
        }
        return order;
    }

    /** Preserves a sender, which may be null. Returns the sender. */
    public Sender preserve(final Sender sender) {
        if (isActive && sender != null) {
            capture.preserve(sender);
        }
        return sender;
    }

    public void preserve(final KeySpendingLimit limit) {
        if (isActive) {
            capture.preserve(limit);
        }
    }

    /**
     * Preserves the owner of a deadline. Instruments need no barrier, because a snapshot begins by copying them. An
     * expired order is preserved when it is cancelled.
     */
    public void preserveTimed(final Timed item) {
        if (item instanceof DeadManTimer timer) {
            preserveAccount(timer.account);
        } else if (item instanceof WatchedConnection connection) {
            preserveAccount(connection.account);
        } else if (item instanceof FirmVolume volume) {
            preserveAccount(volume.master);
        }
    }

    void preserveApiKey(final long id) {
        if (isActive) {
            capture.preserveApiKey(id);
        }
    }

    void preserveDay(final WithdrawalDays.Key key) {
        if (isActive) {
            capture.preserveDay(key);
        }
    }

    /** Preserves one list of the {@link RequestWheel}. Appending to a list needs no barrier. */
    void preserveRequests(final int slot) {
        if (isActive) {
            capture.preserveRequests(slot);
        }
    }
}
