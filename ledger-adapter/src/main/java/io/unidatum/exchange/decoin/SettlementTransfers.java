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

/** Makes the transfers of sweeps and payouts within a session. Confined to the settlement thread. */
final class SettlementTransfers implements TransferService {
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

    SettlementTransfers(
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

    @Override
    public int chain() {
        return chain;
    }

    @Override
    public boolean isTrusted() {
        return guard.isTrusted();
    }

    @Override
    public boolean isStopped() {
        return guard.verdict() != null;
    }

    @Override
    public long nodeHeight() {
        return guard.nodeHeight();
    }

    @Override
    public long firstHeight() {
        return guard.firstHeight();
    }

    @Override
    public DecoinNodeClient node() {
        return client;
    }

    @Override
    public Database database() {
        return database;
    }

    @Override
    public void stop(final String why) {
        guard.stop(why);
    }

    @Override
    public void recheck(final String what) {
        guard.recheck(what);
    }

    @Override
    public boolean isWallet(final String address) {
        return book.isOurs(address);
    }

    @Override
    public long room() {
        return mayAdd() ? space.forTransfers() : 0;
    }

    @Override
    public long roomForOne() {
        return mayAdd() ? space.forOneTransfer() : 0;
    }

    private boolean mayAdd() {
        return book.openCount() < context.maxPending && space.isKnown(context.clock.time());
    }

    @Override
    public boolean isQuiet() {
        return book.openCount() == 0 && mayAdd() && space.isEmpty();
    }

    @Override
    public boolean acceptsMinted() {
        return context.developmentFunding;
    }

    @Override
    public long notBeforeMs() {
        if (writer.failuresInARow() != failures) {
            failures = writer.failuresInARow();
            notBeforeMs =
                    failures == 0 ? 0 : context.clock.time() + (context.windowMs << Math.min(MAX_BACKOFF, failures));
        }
        return notBeforeMs;
    }

    @Override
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

    @Override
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

    @Override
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

    @Override
    public void makeBlock(final long account) throws SQLException {
        Wallet sender = book.wallets().stream()
                .max(Comparator.comparingLong(Wallet::spendable))
                .orElseThrow();
        if (sender.spendable() <= 0) {
            sender = database.transact(connection -> WalletRecords.depositOf(connection, account, signer));
        }
        sendToItself(sender, account);
    }

    @Override
    public void advanceNonce(final int walletId, final long account) throws SQLException {
        final Wallet sender = book.wallet(walletId);
        final boolean isSending = book.open().stream().anyMatch(transfer -> transfer.sender() == sender);
        if (!isSending && sender.spendable() > 0 && room() > 0) {
            sendToItself(sender, account);
        }
    }

    @Override
    public boolean isRetired(final int walletId) {
        return book.wallet(walletId).isOld();
    }

    @Override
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
