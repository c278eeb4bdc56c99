package io.unidatum.exchange.decoin;

import java.util.Locale;

/** A recorded transfer that is neither confirmed nor failed. Confined to the settlement thread. */
final class OpenTransfer {
    enum Kind {
        /** A transfer in a netting window's batch. */
        SETTLEMENT,
        /** A transfer from a deposit address into its custody wallet. */
        SWEEP,
        /** A withdrawal's payment to an external address. */
        PAYOUT,
        /** A self-transfer that makes the node produce a block, or puts a refused transfer beyond mining. */
        BLOCK;

        String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum State {
        /** Recorded, but not known to have reached the node. */
        PREPARED,
        /** Accepted by the node, but not yet mined. */
        PENDING,
        /** Pending for longer than {@code stuckAfterMs}. */
        STUCK
    }

    private final Kind kind;
    private final long id;
    private final long batchId;
    private final Wallet sender;
    private final Wallet recipient;
    private final long amount;
    private final long nonce;
    private final String txId;
    private final String body;
    private final long networkFee;
    private final long withdrawalId;
    private State state;
    private long acceptedAtMs;
    private long lookUpAtMs;
    private boolean owed;

    /** Creates a transfer of any kind. {@code batchId} and {@code withdrawalId} are 0 if they do not apply. */
    OpenTransfer(
            final Kind kind,
            final long id,
            final long batchId,
            final Wallet sender,
            final Wallet recipient,
            final long amount,
            final long nonce,
            final String txId,
            final String body,
            final State state,
            final long acceptedAtMs,
            final long networkFee,
            final long withdrawalId) {
        this.kind = kind;
        this.networkFee = networkFee;
        this.withdrawalId = withdrawalId;
        this.owed = kind == Kind.PAYOUT;
        this.id = id;
        this.batchId = batchId;
        this.sender = sender;
        this.recipient = recipient;
        this.amount = amount;
        this.nonce = nonce;
        this.txId = txId;
        this.body = body;
        this.state = state;
        this.acceptedAtMs = acceptedAtMs;
    }

    Kind kind() {
        return kind;
    }

    long id() {
        return id;
    }

    /** Returns the batch id; 0 if the transfer is not part of a batch. */
    long batchId() {
        return batchId;
    }

    /** Returns the sending wallet; null for development funding. */
    Wallet sender() {
        return sender;
    }

    /** Returns the receiving wallet; null for a payout. */
    Wallet recipient() {
        return recipient;
    }

    /** Returns the amount received, in base units. */
    long amount() {
        return amount;
    }

    /** Returns the fee that the chain burns in addition to the amount, in base units. */
    long networkFee() {
        return networkFee;
    }

    /** Returns the amount plus the network fee, in base units. */
    long spend() {
        return amount + networkFee;
    }

    /** Returns the id of the withdrawal that this transfer pays, or 0 if it is not a payout. */
    long withdrawalId() {
        return withdrawalId;
    }

    /** Whether this is a payout whose withdrawal is still open, so that the ledger still counts its funds. */
    boolean isOwed() {
        return owed;
    }

    void owed(final boolean value) {
        owed = value;
    }

    long nonce() {
        return nonce;
    }

    String txId() {
        return txId;
    }

    String body() {
        return body;
    }

    State state() {
        return state;
    }

    void state(final State value) {
        state = value;
    }

    long acceptedAtMs() {
        return acceptedAtMs;
    }

    void acceptedAtMs(final long value) {
        acceptedAtMs = value;
    }

    /** The time at which to look the transfer up by id if no block has shown it. The default, 0, means immediately. */
    long lookUpAtMs() {
        return lookUpAtMs;
    }

    void lookUpAtMs(final long value) {
        lookUpAtMs = value;
    }
}
