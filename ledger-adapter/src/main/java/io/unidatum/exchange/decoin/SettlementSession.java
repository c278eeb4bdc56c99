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

    private final SettlementContext context;
    private final Database database;
    private final Control control;
    private final WalletBook book;
    private final SettlementCounts counts;
    private final TransferUpdates updates = new TransferUpdates();
    private final ChainGuard guard;
    private final DecoinNodeSurvey survey;
    private final BlockSpace space;
    private final Submitter submitter;
    private final Tracker tracker;
    private final WalletAudit audit;
    private final JournalTail tail;
    private final WindowReader reader;
    private final NettingWindow window;
    private final PostingWindows posting;
    private final WindowPace pace;
    private final RecordWriter writer;
    private final SeedChange seedChange;
    private final FundsWork funds;
    private Batch lastBatch;
    private WindowInput.Reach reach;
    private long awaitedSequence;
    private long plannedVersion = -1;
    private boolean hasLedgerChanges;
    private long nextWindowMs;
    private long nextPollMs;
    private long openedAtMs = Long.MIN_VALUE;

    private SettlementSession(
            final SettlementContext context,
            final Database database,
            final DecoinNodeClient client,
            final TransferSigner signer,
            final Control control,
            final WalletBook book,
            final SettlementCounts counts,
            final JournalTail tail,
            final Optional<ChainGuard.Anchor> anchor) {
        this.context = context;
        this.database = database;
        this.control = control;
        this.book = book;
        this.counts = counts;
        this.tail = tail;
        reach = WindowInput.Reach.unread(control.lastTradeId());
        // Subtract one, because the first release stored the block count instead of the height on a resume.
        guard = new ChainGuard(context, client, Math.max(0, control.nodeHeight() - 1), anchor);
        if (control.stopReason() != null) {
            guard.stop(control.stopReason());
        }
        survey = new DecoinNodeSurvey(client, book, context.retryMs);
        space = new BlockSpace(context, client, book, survey);
        submitter = new Submitter(context, client, guard, updates, book);
        tracker = new Tracker(context, client, guard, updates, book);
        audit = new WalletAudit(context, client, guard, book, new ExternalFlows(database, control.chain()));
        reader = new WindowReader(tail, book, control.chain());
        posting = new PostingWindows(submitter, counts);
        pace = new WindowPace(context.maxPacedWindowMs);
        window = new NettingWindow(context, signer, book, space, control.layout(), control.chain());
        writer = new RecordWriter(context, database, book, updates, counts);
        seedChange = new SeedChange(context, database, client, guard, book, new WalletKeys(signer));
        funds = context.funds.create(new TransferService(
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
            final SettlementCounts counts,
            final JournalTail tail)
            throws SQLException {
        return database.transact(connection -> {
            final Control control = Control.loadOrCreate(connection, context);
            control.require(context);
            Control.confirm(connection);
            final WalletBook book =
                    new WalletBook(control.layout(), WalletRecords.loadOrCreate(connection, control, signer));
            WalletRecords.loadUnswept(connection, book);
            TransferRecords.loadOpen(connection, book);
            TransferRecords.loadOwed(connection, control.chain(), book);
            ExternalFlows.loadSetAside(connection, control.chain(), book);
            final Optional<ChainGuard.Anchor> anchor = TransferRecords.anchor(connection, control.chain());
            final SettlementSession session =
                    new SettlementSession(context, database, client, signer, control, book, counts, tail, anchor);
            final long settled = BatchRecords.lastSequence(connection);
            session.awaitedSequence = LedgerReader.sequence(connection) < settled ? settled : 0;
            return session;
        });
    }

    /** Returns the sequence of the last batch while the ledger has yet to reach it, and otherwise 0. */
    long awaitedSequence() {
        return awaitedSequence;
    }

    WalletBook book() {
        return book;
    }

    ChainGuard guard() {
        return guard;
    }

    DecoinNodeSurvey survey() {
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

    /** Returns the sequence up to which both the windows and the ledger have come; -1 before the first window. */
    long sequence() {
        return reach.ledgerSequence();
    }

    /** Whether a request is in flight whose response may change the records. */
    boolean inFlight() {
        return submitter.inFlight() || tracker.inFlight();
    }

    /** Whether a trade only waits for the minimum window length to pass, which no signal will announce. */
    boolean isWindowNear(final long nowMs) {
        return nowMs < nextWindowMs && nextWindowMs - nowMs <= Wakeup.LONGEST_PARK_MS && hasTrade();
    }

    /** Whether nothing is under way or waits for its time, so that only signals and polls can bring new work. */
    boolean isAtRest(final long nowMs) {
        return isDue(nowMs) && book.openCount() == 0 && !hasKnownChanges() && funds.isAtRest();
    }

    SettlementCounts counts() {
        return counts;
    }

    /** Returns the time from opening the last window until the node had accepted all its transfers, in ms. */
    long windowMs() {
        return posting.windowMs();
    }

    /**
     * Runs one step.
     *
     * @throws SQLException if a commit's outcome is unknown, which ends the session.
     */
    int doWork(final long nowMs, final long committed) throws SQLException {
        int work = guard.doWork(nowMs);
        work += submitter.doWork(nowMs, guard.isTrusted() && guard.verifiedAtMs() >= openedAtMs, audit.isCompleted());
        posting.collect(nowMs);
        work += tracker.doWork(nowMs, guard.isTrusted());
        if (guard.isTrusted()) {
            work += survey.doWork(nowMs) + space.doWork(nowMs);
        }
        awaitLedger(nowMs, committed);
        if (writer.isUrgent(nowMs)) {
            work += writer.flush(nowMs);
        } else if (isDue(nowMs) && hasChanges(nowMs, committed) && space.isKnown(nowMs)) {
            openWindow(nowMs);
            work++;
        } else if (submitter.isIdle() || writer.hasConfirmations() && submitter.hasSentAll(Long.MAX_VALUE)) {
            work += writer.flush(nowMs);
        }
        work += audit.doWork(nowMs);
        if (audit.isCompleted()) {
            work += funds.doWork(nowMs) + seedChange.doWork(nowMs);
        }
        return work;
    }

    /** The first window reads the ledger's balances. If they were older than the last batch, it would undo that. */
    private void awaitLedger(final long nowMs, final long committed) throws SQLException {
        if (awaitedSequence > 0 && (committed >= awaitedSequence || nowMs >= nextPollMs)) {
            nextPollMs = nowMs + context.pollMs;
            if (database.unfenced().transact(LedgerReader::sequence) >= awaitedSequence) {
                awaitedSequence = 0;
            }
        }
    }

    /** Whether a window may open. The wallet audit must be complete, and all earlier transfers sent. */
    private boolean isDue(final long nowMs) {
        return nowMs >= nextWindowMs
                && awaitedSequence == 0
                && guard.isTrusted()
                && audit.isCompleted()
                && posting.hasRoom()
                && book.openCount() < context.maxPending;
    }

    private boolean hasChanges(final long nowMs, final long committed) throws SQLException {
        hasLedgerChanges = hasLedgerChanges || needsLedger(nowMs, committed);
        return hasKnownChanges();
    }

    private boolean hasKnownChanges() {
        return hasLedgerChanges || hasTrade() || book.version() != plannedVersion;
    }

    private boolean hasTrade() {
        return tail.hasTradeAfter(reach.sequence());
    }

    /** Whether a window must read the ledger. Commits that may have moved DEC count at once, and others are polled. */
    private boolean needsLedger(final long nowMs, final long committed) throws SQLException {
        if (sequence() < 0 || committed > sequence() && !tail.isQuiet(reach.sequence(), committed)) {
            return true;
        }
        if (nowMs < nextPollMs) {
            return false;
        }
        nextPollMs = nowMs + context.pollMs;
        return !database.unfenced().byIndex(this::tryPassLedger);
    }

    /** Moves on to the ledger's position without a window, unless a window would have something to do. */
    private boolean tryPassLedger(final Connection connection) throws SQLException {
        final long ledger = LedgerReader.sequence(connection);
        if (ledger == sequence()) {
            return true;
        }
        if (ledger < sequence()
                || !tail.isQuiet(reach.sequence(), ledger)
                || !book.isFullyPlanned()
                || Bookings.areWaiting(connection, control.chain())) {
            return false;
        }
        reach = reach.passing(ledger);
        if (!hasTrade()) {
            pace.onEmpty();
        }
        return true;
    }

    /** Opens a window while the chain is checked concurrently. Nothing more is posted until that check passes. */
    private void openWindow(final long nowMs) throws SQLException {
        guard.checkNow();
        guard.doWork(nowMs);
        openedAtMs = nowMs;
        // Most windows under load only have new trades, for which no query of the ledger is needed.
        final boolean checksLedger = hasLedgerChanges || !hasTrade();
        final boolean overlaps = !submitter.isIdle();
        final WindowResult result = database.byIndex(connection -> {
            final WindowInput input = reader.read(connection, reach, checksLedger);
            final WindowResult planned = window.open(connection, reach.lastTradeId(), input);
            context.crashPoints.at(SettlementStep.BEFORE_BATCH_COMMIT);
            context.crashPoints.atIf(overlaps && planned.batch() != null, SettlementStep.BEFORE_OVERLAP_COMMIT);
            return planned;
        });
        context.crashPoints.at(SettlementStep.AFTER_BATCH_COMMIT);
        context.crashPoints.atIf(overlaps && result.batch() != null, SettlementStep.AFTER_OVERLAP_COMMIT);
        apply(result);
        context.crashPoints.atIf(
                result.batch() != null && reach.sequence() > reach.ledgerSequence(), SettlementStep.AHEAD_OF_LEDGER);
        hasLedgerChanges = false;
        nextWindowMs = nowMs + Math.max(minWindowMs(nowMs), pace.minWindowMs());
        if (checksLedger) {
            nextPollMs = nowMs + context.pollMs;
        }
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

    private void apply(final WindowResult result) {
        final WindowInput input = result.input();
        reach = input.reach();
        result.newWallets().forEach(book::addWallet);
        book.booked(input.bookings());
        book.clearingTarget(input.clearingTarget());
        input.targets().forEach((id, target) -> book.wallet(id).target(target));
        final Batch batch = result.batch();
        if (batch == null) {
            pace.onEmpty();
        } else {
            lastBatch = batch;
            counts.batch();
            for (final OpenTransfer transfer : batch.transfers()) {
                if (transfer.sender() != null) {
                    transfer.sender().nextNonce(transfer.nonce() + 1);
                }
                book.add(transfer);
            }
            final long storedAtMs = context.clock.time();
            pace.onStored(storedAtMs - openedAtMs);
            posting.post(batch, openedAtMs, storedAtMs);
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
