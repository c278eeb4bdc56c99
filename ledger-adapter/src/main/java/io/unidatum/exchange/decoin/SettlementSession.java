package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.ledger.fence.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settlement's in-memory state and components for one load of the records. A session is replaced after a stop, or after
 * a PostgreSQL failure leaves a commit's outcome unknown. Confined to one thread; never blocks on the node.
 */
final class SettlementSession {
    private static final Logger LOGGER = LoggerFactory.getLogger(SettlementSession.class);
    private static final int MAX_BACKOFF = 6;
    private static final long SLOW_BLOCK_MS = 10_000;
    private static final int SLOW_BLOCK_PART = 10;
    private static final long MAX_UPDATE_DELAY_MS = 50;

    /** The ledger starts to commit when this many posts remain, so that the next window need not wait for it. */
    private static final int POSTS_PER_COMMIT = 4;

    private final SettlementContext context;
    private final Database database;
    private final Control control;
    private final WalletBook book;
    private final SettlementCounts counts;
    private final TransferUpdates updates = new TransferUpdates();
    private final ChainGuard guard;
    private final NodeSurvey survey;
    private final BlockSpace space;
    private final Submitter submitter;
    private final Tracker tracker;
    private final WalletAudit audit;
    private final NettingWindow window;
    private final RecordWriter writer;
    private final SeedChange seedChange;
    private final FundsWork funds;
    private Batch lastBatch;
    private LedgerReader.Extent read = LedgerReader.Extent.UNREAD;
    private long lastTradeId;
    private long plannedVersion = -1;
    private boolean hasChanges;
    private long nextWindowMs;
    private long nextPollMs;
    private long openedAtMs = Long.MIN_VALUE;
    private long windowMs;
    private long updatesSinceMs;

    private SettlementSession(
            final SettlementContext context,
            final Database database,
            final DecoinNodeClient client,
            final TransferSigner signer,
            final Control control,
            final WalletBook book,
            final SettlementCounts counts,
            final Optional<ChainGuard.Anchor> anchor) {
        this.context = context;
        this.database = database;
        this.control = control;
        this.book = book;
        this.counts = counts;
        lastTradeId = control.lastTradeId();
        // Subtract one, because the first release stored the block count instead of the height on a resume.
        guard = new ChainGuard(context, client, Math.max(0, control.nodeHeight() - 1), anchor);
        if (control.stopReason() != null) {
            guard.stop(control.stopReason());
        }
        survey = new NodeSurvey(client, book, context.retryMs);
        space = new BlockSpace(context, client, book, survey);
        submitter = new Submitter(context, client, guard, updates, book);
        tracker = new Tracker(context, client, guard, updates, book);
        audit = new WalletAudit(context, client, guard, book, new ExternalFlows(database, control.chain()));
        window = new NettingWindow(context, signer, book, space, control.layout(), control.chain());
        writer = new RecordWriter(context, database, book, updates, counts);
        seedChange = new SeedChange(context, database, client, guard, book, new WalletKeys(signer));
        funds = context.funds.create(new SettlementTransfers(
                context, database, client, signer, control.chain(), book, guard, space, submitter, writer));
    }

    /**
     * Loads the records.
     *
     * @throws SQLException if PostgreSQL is unavailable.
     * @throws IllegalStateException if the settings do not match the records; the message says what to do.
     */
    static SettlementSession load(
            final SettlementContext context,
            final Database database,
            final DecoinNodeClient client,
            final TransferSigner signer,
            final SettlementCounts counts)
            throws SQLException {
        return database.transact(connection -> {
            final Control control = Control.loadOrCreate(
                    connection, context.custodyMode, context.custodyWallets, context.clearingWallets);
            control.require(context);
            Control.confirm(connection);
            final WalletBook book =
                    new WalletBook(control.layout(), WalletRecords.loadOrCreate(connection, control, signer));
            WalletRecords.loadUnswept(connection, book);
            TransferRecords.loadOpen(connection, book);
            TransferRecords.loadOwed(connection, control.chain(), book);
            ExternalFlows.loadSetAside(connection, control.chain(), book);
            final Optional<ChainGuard.Anchor> anchor = TransferRecords.anchor(connection, control.chain());
            return new SettlementSession(context, database, client, signer, control, book, counts, anchor);
        });
    }

    WalletBook book() {
        return book;
    }

    ChainGuard guard() {
        return guard;
    }

    NodeSurvey survey() {
        return survey;
    }

    BlockSpace space() {
        return space;
    }

    RecordWriter writer() {
        return writer;
    }

    Control control() {
        return control;
    }

    /** The newest batch of this session; null before the first. */
    Batch lastBatch() {
        return lastBatch;
    }

    /** Describes a post whose outcome is unknown; null if there is none. */
    String doubt() {
        return submitter.doubt();
    }

    /** {@return true once the wallets were compared with the chain} */
    boolean isReady() {
        return audit.isCompleted();
    }

    /** Returns the journal sequence that the last window read; -1 before the first window. */
    long sequence() {
        return read.sequence();
    }

    /** Whether a request is in flight whose response may change the records. */
    boolean inFlight() {
        return submitter.inFlight() || tracker.inFlight();
    }

    /** Whether more transfers are waiting than the node can accept during one ledger commit. */
    boolean isPosting() {
        return submitter.hasMoreThan(POSTS_PER_COMMIT);
    }

    SettlementCounts counts() {
        return counts;
    }

    /** Returns the time from opening the last window until the node had accepted all its transfers, in ms. */
    long windowMs() {
        return windowMs;
    }

    /**
     * Runs one step.
     *
     * @throws SQLException if a commit's outcome is unknown, which ends the session.
     */
    int doWork(final long nowMs, final long committed) throws SQLException {
        final boolean wasIdle = submitter.isIdle();
        int work = guard.doWork(nowMs);
        work += submitter.doWork(nowMs, guard.isTrusted() && guard.verifiedAtMs() >= openedAtMs, audit.isCompleted());
        if (!wasIdle && submitter.isIdle()) {
            windowMs = nowMs - openedAtMs;
            if (lastBatch != null && lastBatch.oldestTradeMs() > 0) {
                counts.delay(nowMs - lastBatch.oldestTradeMs());
            }
        }
        work += tracker.doWork(nowMs, guard.isTrusted());
        if (guard.isTrusted()) {
            work += survey.doWork(nowMs) + space.doWork(nowMs);
        }
        hasChanges |= isDue(nowMs) && detectChanges(nowMs, committed);
        if (hasChanges && isDue(nowMs) && space.isKnown(nowMs)) {
            hasChanges = false;
            openWindow(nowMs);
            work++;
        } else if (updatesDue(nowMs)) {
            work += writer.flush(nowMs);
        }
        work += audit.doWork(nowMs);
        if (audit.isCompleted()) {
            work += funds.doWork(nowMs) + seedChange.doWork(nowMs);
        }
        return work;
    }

    /** Whether a window may open. The wallet audit must be complete, and all earlier transfers posted. */
    private boolean isDue(final long nowMs) {
        return nowMs >= nextWindowMs
                && guard.isTrusted()
                && audit.isCompleted()
                && submitter.isIdle()
                && book.openCount() < context.maxPending;
    }

    /** Whether the ledger or the wallets have changed. Uses commit notifications, with polling as a fallback. */
    private boolean detectChanges(final long nowMs, final long committed) throws SQLException {
        if (sequence() < 0 || committed > sequence() || book.version() != plannedVersion) {
            return true;
        }
        if (nowMs < nextPollMs) {
            return false;
        }
        nextPollMs = nowMs + context.pollMs;
        return database.unfenced().transact(LedgerReader::sequence) != sequence();
    }

    /**
     * Whether to flush transfer updates now. They are delayed briefly so they can share the next window's transaction.
     */
    private boolean updatesDue(final long nowMs) {
        if (!writer.hasUpdates()) {
            updatesSinceMs = nowMs;
            return false;
        }
        return submitter.isIdle() || nowMs - updatesSinceMs >= MAX_UPDATE_DELAY_MS;
    }

    /** Opens a window while the chain's anchor is checked concurrently. Nothing is posted until that check passes. */
    private void openWindow(final long nowMs) throws SQLException {
        guard.checkNow();
        guard.doWork(nowMs);
        openedAtMs = nowMs;
        final WindowResult result = database.byIndex(connection -> {
            writer.write(connection, nowMs);
            return open(connection);
        });
        final long versionOfPlan = book.version();
        writer.apply();
        final long found = book.version() - versionOfPlan;
        apply(result);
        // The plan did not see the updates written in its own transaction, such as newly spendable funds, so they must
        // trigger another window.
        plannedVersion -= found;
        nextWindowMs = nowMs + minWindowMs(nowMs);
        nextPollMs = nowMs + context.pollMs;
    }

    /** Returns the minimum window length, which grows while the node rejects transfers or its blocks are late. */
    private long minWindowMs(final long nowMs) {
        final long oldestMs = book.oldestAcceptedMs();
        final long waitedMs = oldestMs == 0 ? 0 : nowMs - oldestMs;
        final long slowMs = waitedMs > SLOW_BLOCK_MS ? waitedMs / SLOW_BLOCK_PART : 0;
        final long backoffMs = writer.failuresInARow() == 0
                ? context.windowMs
                : Math.max(context.windowMs, context.retryMs) << Math.min(MAX_BACKOFF, writer.failuresInARow() - 1);
        return Math.max(slowMs, backoffMs);
    }

    private WindowResult open(final Connection connection) throws SQLException {
        final WindowResult result = window.open(connection, lastTradeId, read);
        context.crashPoints.at(SettlementStep.BEFORE_BATCH_COMMIT);
        return result;
    }

    private void apply(final WindowResult result) {
        context.crashPoints.at(SettlementStep.AFTER_BATCH_COMMIT);
        read = result.read();
        lastTradeId = result.lastTradeId();
        result.newWallets().forEach(book::addWallet);
        book.booked(result.bookings());
        book.clearingTarget(result.clearingTarget());
        result.targets().forEach((id, target) -> book.wallet(id).target(target));
        final Batch batch = result.batch();
        if (batch != null) {
            lastBatch = batch;
            counts.batch();
            for (final OpenTransfer transfer : batch.transfers()) {
                if (transfer.sender() != null) {
                    transfer.sender().nextNonce(transfer.nonce() + 1);
                }
                book.add(transfer);
            }
            submitter.submit(batch.transfers());
            LOGGER.debug(
                    "batch={} sequence={} trades={} transfers={} amount={}",
                    batch.id(),
                    batch.sequence(),
                    batch.trades(),
                    batch.transfers().size(),
                    batch.amount());
        }
        plannedVersion = book.version();
    }
}
