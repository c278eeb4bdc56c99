package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Settlement's services for deposits, sweeps and payouts. Only settlement creates transfers, so each wallet has a
 * single nonce sequence and no funds are committed twice. There is one instance per session. Settlement thread only.
 */
public final class TransferService {
    private static final String PAYOUT = """
            INSERT INTO withdrawal_payouts (withdrawal_id, transfer_id, state) VALUES (?, ?, 'open')
            ON CONFLICT (withdrawal_id) DO UPDATE SET transfer_id = excluded.transfer_id,
              attempts = withdrawal_payouts.attempts + 1 WHERE withdrawal_payouts.state = 'open'""";

    /** Less than that of netting windows, or a window that fails every time would keep payouts waiting for ever. */
    private static final int MAX_BACKOFF = 5;

    private final SettlementContext context;
    private final Database database;
    private final DecoinNodeClient client;
    private final TransferSigner signer;
    private final WalletKeys keys;
    private final int chain;
    private final WalletBook book;
    private final ChainGuard guard;
    private final BlockSpace space;
    private final Submitter submitter;
    private final RecordWriter writer;
    private int failures;
    private long notBeforeMs;

    /**
     * A withdrawal to pay.
     *
     * @param address a valid address that is not a settlement wallet.
     * @param amount the amount received, in base units.
     * @param networkFee the fee burned in addition, in base units.
     */
    public record Payout(long withdrawalId, long account, String address, long amount, long networkFee) {}

    TransferService(
            final SettlementContext context,
            final Database database,
            final DecoinNodeClient client,
            final TransferSigner signer,
            final int chain,
            final WalletBook book,
            final ChainGuard guard,
            final BlockSpace space,
            final Submitter submitter,
            final RecordWriter writer) {
        this.context = context;
        this.database = database;
        this.client = client;
        this.signer = signer;
        this.keys = new WalletKeys(signer);
        this.chain = chain;
        this.book = book;
        this.guard = guard;
        this.space = space;
        this.submitter = submitter;
        this.writer = writer;
    }

    /** Returns the current chain's number in the records. */
    public int chain() {
        return chain;
    }

    /** Whether the node is verified to be on the recorded chain; false while it is down or suspect. */
    public boolean isTrusted() {
        return guard.isTrusted();
    }

    /** Whether settlement has stopped until an operator resumes it. */
    public boolean isStopped() {
        return guard.verdict() != null;
    }

    /** Returns the last known chain height; -1 before the node's first response. */
    public long nodeHeight() {
        return guard.nodeHeight();
    }

    /** Returns the chain height when this session began. All posts of earlier sessions had ended by then. */
    public long firstHeight() {
        return guard.firstHeight();
    }

    /** Returns a non-blocking client for reading from the node. */
    public DecoinNodeClient node() {
        return client;
    }

    /** Returns the database, fenced by the adapter's term. */
    public Database database() {
        return database;
    }

    /** Stops settlement until an operator resumes it. Call this when the chain contradicts the records. */
    public void stop(final String why) {
        guard.stop(why);
    }

    /** Marks the node as untrusted until its chain has been verified again. */
    public void recheck(final String what) {
        guard.recheck(what);
    }

    /** Whether an address is one of the custody and clearing wallets, which settlement balances. */
    public boolean isWallet(final String address) {
        return book.isOurs(address);
    }

    /**
     * Returns the amount that new transfers may total without overfilling a block, in base units; 0 if none may be
     * made.
     */
    public long room() {
        return mayAdd() ? space.forTransfers() : 0;
    }

    /** As {@link #room}, but for a transfer that cannot be divided; 0 if none may be made. */
    public long roomForOne() {
        return mayAdd() ? space.forOneTransfer() : 0;
    }

    private boolean mayAdd() {
        return book.openCount() < context.maxPending && space.isKnown(context.clock.time());
    }

    /** Whether no transfers are pending from any sender, in which case the node produces no block. */
    public boolean isQuiet() {
        return book.openCount() == 0 && mayAdd() && space.isEmpty();
    }

    /** Whether DEC minted by unsigned transfers counts as funds; true only in development. */
    public boolean acceptsMinted() {
        return context.developmentFunding;
    }

    /** The time, in ms, at which the next transfer may be made after some were refused. */
    public long notBeforeMs() {
        if (writer.failuresInARow() != failures) {
            failures = writer.failuresInARow();
            notBeforeMs =
                    failures == 0 ? 0 : context.clock.time() + (context.windowMs << Math.min(MAX_BACKOFF, failures));
        }
        return notBeforeMs;
    }

    /**
     * Selects a wallet that can pay now, preferring the account's custody wallet if its confirmed balance is
     * sufficient. Wallets of a retired seed are not selected.
     *
     * @param spend the amount plus the network fee, in base units.
     * @return the wallet's id, or empty if no wallet can pay.
     */
    public OptionalInt payer(final long account, final long spend) {
        final int own = book.layout().custodianOf(account);
        if (book.contains(own) && canPay(book.wallet(own), spend)) {
            return OptionalInt.of(own);
        }
        Wallet richest = null;
        for (final Wallet wallet : book.activeWallets()) {
            final boolean may = wallet.isClearing() || !book.layout().isSegregated();
            if (may && canPay(wallet, spend) && (richest == null || wallet.spendable() > richest.spendable())) {
                richest = wallet;
            }
        }
        return richest == null ? OptionalInt.empty() : OptionalInt.of(richest.id());
    }

    /** A thief may have used up a retired wallet's nonces. Its payout would be refused, and nothing could void it. */
    private static boolean canPay(final Wallet wallet, final long spend) {
        return !wallet.isOld() && wallet.spendable() >= spend;
    }

    /**
     * Pays a withdrawal: commits the signed transfer and its {@code withdrawal_payouts} row, then queues it.
     *
     * @param walletId the paying wallet, as returned by {@link #payer} in this step.
     * @throws SQLException if the commit's outcome is unknown, or the withdrawal already has a transfer that has not
     *     failed. This ends the session.
     */
    public void pay(final Payout payout, final int walletId) throws SQLException {
        final Wallet sender = book.wallet(walletId);
        if (sender.spendable() < payout.amount() + payout.networkFee()) {
            throw new IllegalStateException(sender.name() + " wallet does not cover a payout");
        }
        final SortedMap<String, Object> metadata = new TreeMap<>();
        metadata.put("fee", payout.networkFee());
        metadata.put("withdrawal", payout.withdrawalId());
        make(OpenTransfer.Kind.PAYOUT, sender, null, payout, metadata);
    }

    /**
     * Sweeps credited funds from a deposit address into the account's custody wallet, unless a transfer from that
     * address is already open.
     *
     * @param maxAmount the maximum amount, in base units.
     * @return the amount swept, in base units.
     * @throws SQLException if the commit's outcome is unknown, which ends the session.
     */
    public long sweep(final long account, final long maxAmount) throws SQLException {
        final int id = WalletRecords.depositId(account);
        final Wallet recipient = book.custodyOf(account);
        if (book.depositWallet(id) != null || recipient.isOld()) {
            return 0;
        }
        final Wallet sender = database.transact(connection -> WalletRecords.loadDeposit(connection, id));
        final long amount = Math.min(maxAmount, sender.spendable());
        if (amount <= 0) {
            return 0;
        }
        final SortedMap<String, Object> metadata = new TreeMap<>();
        metadata.put("fee", 0L);
        metadata.put("sweep", account);
        make(
                OpenTransfer.Kind.SWEEP,
                sender,
                recipient,
                new Payout(0, account, recipient.address(), amount, 0),
                metadata);
        return amount;
    }

    /**
     * Makes the node produce a block, by sending one base unit from a wallet to itself.
     *
     * @param account the account that is waiting for the block. Its deposit address sends if all wallets are empty.
     * @throws SQLException if the commit's outcome is unknown, which ends the session.
     */
    public void makeBlock(final long account) throws SQLException {
        Wallet sender = book.wallets().stream()
                .max(Comparator.comparingLong(Wallet::spendable))
                .orElseThrow();
        if (sender.spendable() <= 0) {
            sender = database.transact(connection -> WalletRecords.depositOf(connection, account, signer));
        }
        sendToItself(sender, account);
    }

    /**
     * Uses up a wallet's nonces so far with a self-transfer, unless one of its open transfers will do that.
     *
     * @param account the account that is waiting for it.
     * @throws SQLException if the commit's outcome is unknown, which ends the session.
     */
    public void advanceNonce(final int walletId, final long account) throws SQLException {
        final Wallet sender = book.wallet(walletId);
        final boolean isSending = book.open().stream().anyMatch(transfer -> transfer.sender() == sender);
        if (!isSending && sender.spendable() > 0 && room() > 0) {
            sendToItself(sender, account);
        }
    }

    /** Whether a wallet derives from a retired seed, and is being drained. */
    public boolean isRetired(final int walletId) {
        return book.wallet(walletId).isOld();
    }

    /** Returns what a wallet has on the chain according to the records, in base units. */
    public long onChain(final int walletId) {
        return book.wallet(walletId).onChain();
    }

    private void sendToItself(final Wallet sender, final long account) throws SQLException {
        final SortedMap<String, Object> metadata = new TreeMap<>();
        metadata.put("fee", 0L);
        metadata.put("block", account);
        make(OpenTransfer.Kind.BLOCK, sender, sender, new Payout(0, account, sender.address(), 1, 0), metadata);
    }

    private void make(
            final OpenTransfer.Kind kind,
            final Wallet sender,
            final Wallet recipient,
            final Payout payout,
            final SortedMap<String, Object> metadata)
            throws SQLException {
        final OpenTransfer transfer = database.transact(connection -> {
            final OpenTransfer made = insert(connection, kind, sender, recipient, payout, metadata);
            context.crashPoints.at(SettlementStep.BEFORE_FUNDS_COMMIT);
            return made;
        });
        context.crashPoints.at(SettlementStep.AFTER_FUNDS_COMMIT);
        sender.nextNonce(transfer.nonce() + 1);
        book.add(transfer);
        submitter.submit(List.of(transfer));
    }

    private OpenTransfer insert(
            final Connection connection,
            final OpenTransfer.Kind kind,
            final Wallet sender,
            final Wallet recipient,
            final Payout payout,
            final SortedMap<String, Object> metadata)
            throws SQLException {
        final long nowMs = context.clock.time();
        final long id = BatchRecords.nextTransferId(connection);
        final long nonce = sender.nextNonce();
        final Transfer transfer = new Transfer(
                sender.address(),
                payout.address(),
                payout.amount(),
                metadata,
                nonce,
                TimeUnit.MILLISECONDS.toSeconds(nowMs));
        final String body = keys.signedBody(transfer, sender);
        final OpenTransfer made = new OpenTransfer(
                kind,
                id,
                0,
                sender,
                recipient,
                payout.amount(),
                nonce,
                transfer.id(),
                body,
                OpenTransfer.State.PREPARED,
                0,
                payout.networkFee(),
                payout.withdrawalId());
        TransferRecords.insert(
                connection, chain, made, kind == OpenTransfer.Kind.PAYOUT ? payout.address() : null, nowMs);
        WalletRecords.nextNonce(connection, sender.id(), nonce + 1);
        if (kind == OpenTransfer.Kind.PAYOUT) {
            record(connection, payout.withdrawalId(), id);
        }
        return made;
    }

    private static void record(final Connection connection, final long withdrawalId, final long transferId)
            throws SQLException {
        if (Sql.change(connection, PAYOUT, withdrawalId, transferId) != 1) {
            throw new SQLException("withdrawal " + withdrawalId + " has already ended in the records");
        }
    }
}
