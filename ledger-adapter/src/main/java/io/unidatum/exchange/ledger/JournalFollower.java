package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.events.EventTranslator;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the journal from the position stored in PostgreSQL, and fills batches with complete commands. Reading starts
 * one frame early: that frame's hash and position prove that the database's rows came from this journal. A batch ends
 * with a frame, because only that has a position to store.
 *
 * <p>A very large command, such as a mass cancel, is split between frames, so that memory and transactions stay
 * bounded. Such commands consist of order events and trades, each of which leaves the ledger balanced.
 *
 * <p>Runs on one thread; {@link #received()} and {@link #readerStatus()} are thread safe.
 */
final class JournalFollower implements Agent, JournalHandler {
    /** A command with up to this many events is always written in one transaction. */
    static final int MAX_ATOMIC_EVENTS = 10_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(JournalFollower.class);

    /** A feed that is not polled would time out, so it is closed after this much back pressure and reopened later. */
    private static final long PAUSE_AFTER_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long REPORT_WAIT_AFTER_NS = TimeUnit.SECONDS.toNanos(10);

    private final JournalSource source;
    private final BatchExchange exchange;
    private final int maxBatchRows;
    private final BatchPace pace;
    private final ReadPace readPace;
    private final FaultListener faults;
    private final NanoClock clock;
    private final DecListener decListener;
    /** The batch being filled; null from a hand-over until another has been claimed. */
    private JournalBatch batch;

    private StartPoint origin;
    private EventTranslator translator;
    private long frameTime;
    private long nextSequence;
    private long commandEvents;
    private int lastTemplateId;
    private boolean mayEndBatch = true;
    private boolean isWaitingForWriter;
    private long handedOverNs;
    private long receivedNs;
    private long waitingSinceNs;
    private long openedAtNs;
    private boolean isWaitReported;
    private volatile JournalSource.Feed feed;
    private volatile JournalPoint received = JournalPoint.START;
    private volatile boolean verified;
    private volatile boolean confirmed;
    private volatile boolean historyLost;
    private volatile boolean paused;

    JournalFollower(
            final JournalSource source,
            final BatchExchange exchange,
            final int maxBatchRows,
            final BatchPace pace,
            final ReadPace readPace,
            final FaultListener faults,
            final NanoClock clock,
            final DecListener decListener) {
        this.source = source;
        this.exchange = exchange;
        this.maxBatchRows = maxBatchRows;
        this.pace = pace;
        this.readPace = readPace;
        this.faults = faults;
        this.clock = clock;
        this.decListener = decListener;
        handedOverNs = clock.nanoTime();
        receivedNs = handedOverNs;
    }

    @Override
    public void onStart() {
        exchange.registerFollower();
    }

    @Override
    public int doWork() {
        if (faults.isFaulted()) {
            closeFeed();
            return 0;
        }
        try {
            return follow();
        } catch (final RuntimeException ex) {
            faults.onFault(asFault(ex));
            return 0;
        }
    }

    @Override
    public String roleName() {
        return "ledger-follower";
    }

    @Override
    public void onClose() {
        closeFeed();
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        frameTime = time;
        if (sequence != nextSequence) {
            throw new LedgerFault("The journal reader jumped from event " + (nextSequence - 1) + " to event " + sequence
                    + ". Nothing of it was written. Start the ledger adapter again; if this happens again, "
                    + "report it.");
        }
        nextSequence++;
        if (sequence <= origin.stored().sequence()) {
            return;
        }
        if (!verified) {
            throw otherJournal("it has no frame that ends there");
        }
        commandEvents++;
        lastTemplateId = templateId;
        try {
            translator.onEvent(batch, sequence, time, templateId, buffer, offset, blockLength, version);
        } catch (final LedgerFault fault) {
            faults.onFault(fault);
            throw fault;
        } catch (final RuntimeException ex) {
            final LedgerFault fault = new LedgerFault(
                    "Event " + sequence + " of the journal (kind " + templateId + ") cannot be decoded: " + ex
                            + ". Start a newer version of the ledger adapter, which continues from there.",
                    ex);
            faults.onFault(fault);
            throw fault;
        }
    }

    @Override
    public void onGap(final long sequence) {
        if (sequence > origin.stored().sequence()) {
            batch.reference.add("INSERT INTO recovery_marks (kind, sequence) VALUES ('gap', ? - 1)", sequence);
            batch.reference.add(RecoveryPause.AT_GAP, nextSequence - 1, RecoveryPause.RESTORE.detail());
        }
        nextSequence = sequence;
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        commandEvents = 0;
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        final JournalPoint point = new JournalPoint(lastSequence, position, chainHash);
        if (lastSequence <= origin.stored().sequence()) {
            verify(point);
            return;
        }
        batch.frameEnd(point, frameTime);
        received = point;
        // Never end a batch right after OrderAccepted: the event with the order's terms follows, and fills the same
        // row.
        mayEndBatch = commandEvents == 0
                || commandEvents > MAX_ATOMIC_EVENTS && lastTemplateId != OrderAcceptedDecoder.TEMPLATE_ID;
        if (mayEndBatch) {
            decListener.onComplete(lastSequence);
        }
    }

    /** A batch may end only at some frames, and a poll need not end at one. Reading on would let the batch grow. */
    @Override
    public boolean isFull() {
        return mayEndBatch && batch.rows() >= maxBatchRows;
    }

    @Override
    public JournalPoint storedPoint() {
        return origin.stored();
    }

    /** Signals that a reader is waiting for the ledger to commit a sequence. Thread safe. */
    void hurry(final long sequence) {
        pace.hurry(sequence);
        readPace.hurry();
        exchange.wakeFollower();
    }

    /** Whether the database has been confirmed to match the leader's history since start-up. Thread safe. */
    boolean isConfirmed() {
        return confirmed;
    }

    /** Whether reading has stopped because the cluster's history contradicts the ledger's. Any thread may call this. */
    boolean isHistoryLost() {
        return historyLost;
    }

    /** Returns the end of the last frame read. Thread safe. */
    JournalPoint received() {
        return received;
    }

    /** Returns the reader's status; null while no reader is open. Thread safe. */
    JournalReaderStatus readerStatus() {
        final JournalSource.Feed current = feed;
        return current == null ? null : current.status();
    }

    /** Whether the database's rows have been verified to come from this journal. Thread safe. */
    boolean isVerified() {
        return verified;
    }

    /** Whether reading is interrupted because the writer makes no progress. Any thread may call this. */
    boolean isPaused() {
        return paused;
    }

    private int follow() {
        final StartPoint latest = exchange.startPoint();
        if (latest != origin) {
            begin(latest);
        }
        if (origin == null) {
            return 0;
        }
        int work = tryHandOver() ? 1 : 0;
        if (batch == null && !claimBatch()) {
            waitForWriter();
            return work;
        }
        isWaitingForWriter = false;
        if (feed == null) {
            open(verified ? received : origin.beforeLastFrame());
        }
        work += poll();
        final JournalReaderStatus status = feed.status();
        final JournalFault fault = status.fault();
        if (fault != null) {
            historyLost = fault.isHistoryLost();
            throw new LedgerFault(explain(fault));
        }
        if (!confirmed && verified) {
            final long stored = origin.stored().sequence();
            confirmed = stored == 0 || status.confirmed() && status.point().sequence() >= stored;
        }
        work += tryHandOver() ? 1 : 0;
        if (!verified) {
            reportWaiting();
        }
        return work;
    }

    private void begin(final StartPoint latest) {
        closeFeed();
        origin = latest;
        translator = new EventTranslator(latest.known(), decListener);
        decListener.onStart(latest.stored().sequence());
        batch = null;
        mayEndBatch = true;
        commandEvents = 0;
        received = latest.stored();
        verified = latest.stored().sequence() == 0;
        isWaitReported = false;
        openedAtNs = clock.nanoTime();
        LOGGER.info(
                "event=journal_follow sequence={} position={}",
                latest.stored().sequence(),
                latest.stored().position());
    }

    private boolean claimBatch() {
        batch = exchange.claim();
        if (batch == null) {
            return false;
        }
        batch.begin(origin, received);
        return true;
    }

    private int poll() {
        final JournalPoint before = received;
        final int work = feed.poll();
        final long nowNs = clock.nanoTime();
        if (received != before) {
            receivedNs = nowNs;
        }
        readPace.update(batch, nowNs - receivedNs, nowNs);
        return work;
    }

    private void open(final JournalPoint startAfter) {
        paused = false;
        nextSequence = startAfter.sequence() + 1;
        feed = source.open(startAfter, this);
    }

    private void waitForWriter() {
        final long nowNs = clock.nanoTime();
        if (!isWaitingForWriter) {
            isWaitingForWriter = true;
            waitingSinceNs = nowNs;
        } else if (feed != null && nowNs - waitingSinceNs > PAUSE_AFTER_NS) {
            LOGGER.info("event=journal_pause sequence={} message=\"waiting for PostgreSQL\"", received.sequence());
            paused = true;
            closeFeed();
        }
    }

    private void reportWaiting() {
        if (!isWaitReported && clock.nanoTime() - openedAtNs > REPORT_WAIT_AFTER_NS) {
            isWaitReported = true;
            LOGGER.warn(
                    "event=journal_wait sequence={} message=\"the cluster's journal does not yet reach the database's "
                            + "sequence; if the cluster's data was erased, give the ledger adapter an empty database\"",
                    origin.stored().sequence());
        }
    }

    /** Only a full batch queues behind another. Any other grows while the writer is busy. */
    private boolean tryHandOver() {
        if (batch == null || batch.isEmpty() || !mayEndBatch) {
            return false;
        }
        final long nowNs = clock.nanoTime();
        if (!isFull() && !isDue(nowNs)) {
            return false;
        }
        handedOverNs = nowNs;
        pace.onHandedOver(batch);
        batch.seal();
        batch = null;
        exchange.handOver();
        return true;
    }

    private boolean isDue(final long nowNs) {
        return exchange.isWriterWaiting()
                && nowNs - handedOverNs >= pace.delayNs(batch, exchange.writeNs(), nowNs - receivedNs);
    }

    private void verify(final JournalPoint point) {
        if (point.sequence() == origin.stored().sequence()) {
            if (!point.equals(origin.stored())) {
                throw otherJournal("there its hash is " + Long.toHexString(point.chainHash()) + " and its position "
                        + point.position());
            }
            verified = true;
        }
    }

    private LedgerFault otherJournal(final String finding) {
        historyLost = true;
        final JournalPoint stored = origin.stored();
        final LedgerFault fault = new LedgerFault("The database belongs to another exchange. Its rows end at "
                + "sequence " + stored.sequence() + " with hash " + Long.toHexString(stored.chainHash())
                + " at position " + stored.position() + "; of the cluster's journal, " + finding
                + ". Point the ledger adapter at the right database, or give it an empty one, which it fills from the"
                + " journal.");
        faults.onFault(fault);
        return fault;
    }

    private String explain(final JournalFault fault) {
        return "The journal cannot be read any further (" + fault.kind() + ", member " + fault.memberId() + "): "
                + fault.message() + " The ledger has read up to sequence " + received.sequence()
                + " of its journal. If that is another exchange's, point the ledger adapter at the right "
                + "database, or give it an empty one, which it fills from the journal.";
    }

    private static LedgerFault asFault(final RuntimeException ex) {
        return ex instanceof LedgerFault fault ? fault : new LedgerFault("The ledger adapter failed: " + ex, ex);
    }

    private void closeFeed() {
        final JournalSource.Feed current = feed;
        if (current != null) {
            feed = null;
            current.close();
        }
    }
}
