package io.unidatum.exchange.engine;

/**
 * The write barrier of a snapshot in progress; see {@link SnapshotCapture}. Code must preserve an item before it
 * changes anything that the item contributes to a snapshot. Preserving early or twice is harmless, so the look-ups of
 * {@link AccountRegistry} and {@link OpenOrders} do it for their callers. When no snapshot is in progress, each call
 * costs only a null check.
 */
public final class SnapshotBarrier {
    /** The snapshot in progress, or null. */
    public SnapshotCapture capture;

    /** Counts the snapshots begun. Not part of the replicated state. */
    public int number;

    /** Preserves an account, which may be null, and its master. Returns the account. */
    public Account preserve(final Account account) {
        if (capture != null && account != null) {
            capture.accounts.preserve(account);
        }
        return account;
    }

    /** Preserves an order, which may be null, its account and the orders tied to it. Returns the order. */
    public EngineOrder preserve(final EngineOrder order) {
        if (capture != null && order != null) {
            capture.orders.preserve(order);
        }
        return order;
    }

    /** Preserves a sender, which may be null. Returns the sender. */
    public Sender preserve(final Sender sender) {
        if (capture != null && sender != null) {
            capture.preserve(sender);
        }
        return sender;
    }

    public void preserve(final Budget budget) {
        if (capture != null) {
            capture.preserve(budget);
        }
    }

    /**
     * Preserves the owner of a deadline. Instruments need no barrier, because a snapshot begins by copying them. An
     * expired order is preserved when it is cancelled.
     */
    public void preserveTimed(final Timed item) {
        if (item instanceof Account account) {
            preserve(account);
        } else if (item instanceof Connection connection) {
            preserve(connection.account);
        } else if (item instanceof FirmVolume volume) {
            preserve(volume.master);
        }
    }

    void preserveApiKey(final long id) {
        if (capture != null) {
            capture.apiKeys.preserve(id);
        }
    }

    void preserveDay(final WithdrawalDays.Key key) {
        if (capture != null) {
            capture.withdrawalDays.preserve(key);
        }
    }

    /** Preserves one list of the {@link RequestWheel}. Appending to a list needs no barrier. */
    void preserveRequests(final int slot) {
        if (capture != null) {
            capture.requests.preserve(slot);
        }
    }
}
