package io.unidatum.exchange.drills.journal;

/** The state of an order at the current replay position. Confined to the thread of its {@link JournalReplay}. */
public final class ReplayedOrder {
    private final JournalEvent.Accepted accepted;
    private long price;
    private long quantity;
    private long filled;
    private long leaves;
    private long closedAt;
    private String end = "";
    private long lastSequence;

    ReplayedOrder(final JournalEvent.Accepted accepted) {
        this.accepted = accepted;
        price = accepted.price();
        quantity = accepted.quantity();
        leaves = quantity;
        lastSequence = accepted.sequence();
    }

    void fill(final long sequence, final long amount, final long leavesAfter) {
        filled += amount;
        leaves = leavesAfter;
        lastSequence = sequence;
        if (leaves == 0) {
            close(sequence, "filled");
        }
    }

    void change(final long sequence, final long newPrice, final long newQuantity, final long newLeaves) {
        price = newPrice;
        quantity = newQuantity;
        leaves = newLeaves;
        lastSequence = sequence;
    }

    void close(final long sequence, final String status) {
        leaves = 0;
        closedAt = sequence;
        end = status;
        lastSequence = sequence;
    }

    /** Returns the acceptance event, which holds the order's original terms. */
    public JournalEvent.Accepted accepted() {
        return accepted;
    }

    public boolean isOpen() {
        return closedAt == 0;
    }

    /** Returns the sequence at which the order closed, or {@link Long#MAX_VALUE} while it is open. */
    public long closedAt() {
        return closedAt == 0 ? Long.MAX_VALUE : closedAt;
    }

    /** Returns the sequence of the order's most recent event. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Returns the limit price, in units of 10<sup>-8</sup>. */
    public long price() {
        return price;
    }

    /** Returns the total quantity, in units of 10<sup>-8</sup>. */
    public long quantity() {
        return quantity;
    }

    /** The quantity that has traded, in units of 10<sup>-8</sup>. */
    public long filled() {
        return filled;
    }

    /** The quantity that is still open, in units of 10<sup>-8</sup>. */
    public long leaves() {
        return leaves;
    }

    /** Returns the order's REST status, such as {@code partially_filled}. */
    public String status() {
        if (!isOpen()) {
            return end;
        }
        return filled == 0 ? "new" : "partially_filled";
    }
}
