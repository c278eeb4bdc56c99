package io.unidatum.exchange.settlement;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.settlement.decoin.DecoinNodeClient;
import java.sql.SQLException;
import java.util.OptionalInt;

/**
 * What deposits, sweeps and payouts may ask of settlement: it alone makes transfers, so that a wallet has one order of
 * nonces and nothing is promised twice. One for each session, for the settlement's thread only.
 */
public interface TransferService {
    /** The number of the chain that the records are about. */
    int chain();

    /** Whether the node has the chain of the records and may be asked; false while the node is down or suspect. */
    boolean isTrusted();

    /** Whether settlement has stopped until an operator resumes it. */
    boolean isStopped();

    /** The height of the node's chain as of its last answer; -1 before the first answer. */
    long nodeHeight();

    /** A client of the node to read from; it never blocks. */
    DecoinNodeClient node();

    /** The settlement's database, to run transactions on. */
    Database database();

    /** The node's chain is not the one of the records: settlement stops until an operator says how to go on. */
    void stop(String why);

    /** Something does not fit: the node is asked whether it still has the chain before anything else is asked. */
    void recheck(String what);

    /** Whether an address is one of the custody and clearing wallets, which settlement balances. */
    boolean isWallet(String address);

    /** What may still be made pending without filling a block, in base units; 0 if nothing may be. */
    long room();

    /** As {@link #room}, but for a transfer that cannot be divided; 0 if none may be made. */
    long roomForOne();

    /** Whether nothing is pending, neither of ours nor of others, so that no block comes. */
    boolean isQuiet();

    /** Whether DEC counts that nobody signed for, which nodes make from nothing; true in development only. */
    boolean takesMinted();

    /** The time, in ms, at which the next transfer may be made after some were refused. */
    long notBeforeMs();

    /**
     * A wallet that can pay now: the account's own, if its confirmed balance covers the amount; else another one.
     *
     * @param spend amount and network fee, base units.
     * @return its id; empty if none can.
     */
    OptionalInt payer(long account, long spend);

    /**
     * Pays for a withdrawal: commits the signed transfer with its place in {@code withdrawal_payouts}, then queues it.
     *
     * @param walletId that pays, as {@link #payer} said in this step.
     * @throws SQLException if it is not known whether it was committed, or the withdrawal has a living transfer
     *     already; the session is over then.
     */
    void pay(Payout payout, int walletId) throws SQLException;

    /**
     * Moves what is credited and confirmed from a deposit address into the account's custody wallet; nothing if
     * something of it is on its way already.
     *
     * @param most base units.
     * @return what is moved, base units.
     * @throws SQLException if it is not known whether it was committed; the session is over then.
     */
    long sweep(long account, long most) throws SQLException;

    /**
     * Has the node make a block: a wallet sends itself one unit.
     *
     * @param account whose deposit waits for it; its address pays if no wallet has anything yet.
     * @throws SQLException if it is not known whether it was committed; the session is over then.
     */
    void makeBlock(long account) throws SQLException;

    /**
     * A withdrawal to pay.
     *
     * @param address valid, and not a wallet of settlement.
     * @param amount what is to arrive, base units.
     * @param networkFee burned beside it, base units.
     */
    record Payout(long withdrawalId, long account, String address, long amount, long networkFee) {}
}
