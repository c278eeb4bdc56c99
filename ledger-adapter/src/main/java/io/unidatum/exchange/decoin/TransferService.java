package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.fence.Database;
import java.sql.SQLException;
import java.util.OptionalInt;

/**
 * Settlement's services for deposits, sweeps and payouts. Only settlement creates transfers, so each wallet has a
 * single nonce sequence and no funds are committed twice. There is one instance per session. Settlement thread only.
 */
public interface TransferService {
    /** Returns the current chain's number in the records. */
    int chain();

    /** Whether the node is verified to be on the recorded chain; false while it is down or suspect. */
    boolean isTrusted();

    /** Whether settlement has stopped until an operator resumes it. */
    boolean isStopped();

    /** Returns the last known chain height; -1 before the node's first response. */
    long nodeHeight();

    /** Returns the chain height when this session began. All posts of earlier sessions had ended by then. */
    long firstHeight();

    /** Returns a non-blocking client for reading from the node. */
    DecoinNodeClient node();

    /** Returns the database, fenced by the adapter's term. */
    Database database();

    /** Stops settlement until an operator resumes it. Call this when the chain contradicts the records. */
    void stop(String why);

    /** Marks the node as untrusted until its chain has been verified again. */
    void recheck(String what);

    /** Whether an address is one of the custody and clearing wallets, which settlement balances. */
    boolean isWallet(String address);

    /**
     * Returns the amount that new transfers may total without overfilling a block, in base units; 0 if none may be
     * made.
     */
    long room();

    /** As {@link #room}, but for a transfer that cannot be divided; 0 if none may be made. */
    long roomForOne();

    /** Whether no transfers are pending from any sender, in which case the node produces no block. */
    boolean isQuiet();

    /** Whether DEC minted by unsigned transfers counts as funds; true only in development. */
    boolean acceptsMinted();

    /** The time, in ms, at which the next transfer may be made after some were refused. */
    long notBeforeMs();

    /**
     * Selects a wallet that can pay now, preferring the account's custody wallet if its confirmed balance is
     * sufficient. Wallets of a retired seed are not selected.
     *
     * @param spend the amount plus the network fee, in base units.
     * @return the wallet's id, or empty if no wallet can pay.
     */
    OptionalInt payer(long account, long spend);

    /**
     * Pays a withdrawal: commits the signed transfer and its {@code withdrawal_payouts} row, then queues it.
     *
     * @param walletId the paying wallet, as returned by {@link #payer} in this step.
     * @throws SQLException if the commit's outcome is unknown, or the withdrawal already has a transfer that has not
     *     failed. This ends the session.
     */
    void pay(Payout payout, int walletId) throws SQLException;

    /**
     * Sweeps credited funds from a deposit address into the account's custody wallet, unless a transfer from that
     * address is already open.
     *
     * @param maxAmount the maximum amount, in base units.
     * @return the amount swept, in base units.
     * @throws SQLException if the commit's outcome is unknown, which ends the session.
     */
    long sweep(long account, long maxAmount) throws SQLException;

    /**
     * Makes the node produce a block, by sending one base unit from a wallet to itself.
     *
     * @param account the account that is waiting for the block. Its deposit address sends if all wallets are empty.
     * @throws SQLException if the commit's outcome is unknown, which ends the session.
     */
    void makeBlock(long account) throws SQLException;

    /**
     * Uses up a wallet's nonces so far with a self-transfer, unless one of its open transfers will do that.
     *
     * @param account the account that is waiting for it.
     * @throws SQLException if the commit's outcome is unknown, which ends the session.
     */
    void advanceNonce(int walletId, long account) throws SQLException;

    /** Whether a wallet derives from a retired seed, and is being drained. */
    boolean isRetired(int walletId);

    /** Returns what a wallet has on the chain according to the records, in base units. */
    long onChain(int walletId);

    /**
     * A withdrawal to pay.
     *
     * @param address a valid address that is not a settlement wallet.
     * @param amount the amount received, in base units.
     * @param networkFee the fee burned in addition, in base units.
     */
    record Payout(long withdrawalId, long account, String address, long amount, long networkFee) {}
}
