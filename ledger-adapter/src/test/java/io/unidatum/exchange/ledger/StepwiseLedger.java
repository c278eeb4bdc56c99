package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.testing.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/** Steps the follower and the writer on the test's thread, so that the test can stop them at an exact point. */
public final class StepwiseLedger implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    final JournalFollower follower;
    public final LedgerWriter writer;
    final Terms terms = new Terms();
    private final BatchExchange exchange = new BatchExchange();
    private final FaultListener faults = new FaultListener(fault -> {});

    public StepwiseLedger(final LedgerContext context, final JournalSource journal, final WriteStep.Listener steps) {
        this(context, journal, steps, LedgerStore.LOCK_KEY);
    }

    StepwiseLedger(
            final LedgerContext context,
            final JournalSource journal,
            final WriteStep.Listener steps,
            final int lockKey) {
        this(context, journal, steps, lockKey, new BatchPace(0), SystemNanoClock.INSTANCE);
    }

    StepwiseLedger(
            final LedgerContext context,
            final JournalSource journal,
            final WriteStep.Listener steps,
            final int lockKey,
            final BatchPace pace,
            final NanoClock clock) {
        context.conclude();
        final ReadPace readPace = new ReadPace(restNs -> {}, clock.nanoTime());
        follower = new JournalFollower(
                journal, exchange, context.maxBatchRows, pace, readPace, faults, clock, DecListener.NONE);
        writer = new LedgerWriter(
                new LedgerStore(context, steps, lockKey),
                new UpgradeGate(context, journal),
                exchange,
                faults,
                terms,
                context.takeOverMs,
                follower::isConfirmed,
                () -> {},
                sequence -> {},
                clock,
                SystemEpochClock.INSTANCE);
    }

    public LedgerFault fault() {
        return faults.fault();
    }

    public long committed() {
        return writer.state().committed().sequence();
    }

    long received() {
        return follower.received().sequence();
    }

    /** Steps until the condition holds. */
    public void stepUntil(final BooleanSupplier condition) {
        final Deadline deadline = Deadline.after(DEADLINE);
        while (!condition.getAsBoolean()) {
            if (follower.doWork() + writer.doWork() == 0) {
                LockSupport.parkNanos(100_000);
            }
            if (deadline.hasPassed()) {
                throw new AssertionError(
                        "not reached: committed " + committed() + ", fault " + fault() + ", writer " + writer.state());
            }
        }
    }

    /** Steps only the follower, until it has read the whole journal or the writer has all batches. */
    void readAhead() {
        int work;
        do {
            work = follower.doWork();
        } while (work > 0);
    }

    /** Steps until the whole journal is in the database. */
    public void catchUp(final TestJournal journal) {
        stepUntil(() -> committed() == journal.end().sequence() || fault() != null);
        if (fault() != null) {
            throw fault();
        }
    }

    /** Steps a standby until it has read the whole journal and discarded the batches that are already stored. */
    void readAlong(final TestJournal journal) {
        final int[] idleSteps = {0};
        stepUntil(() -> {
            final boolean isIdle = follower.received().equals(journal.end()) && exchange.peek() == null;
            idleSteps[0] = isIdle ? idleSteps[0] + 1 : 0;
            return idleSteps[0] > 1;
        });
    }

    @Override
    public void close() {
        follower.onClose();
        writer.onClose();
    }
}
