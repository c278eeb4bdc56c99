package io.unidatum.exchange.node.threads;

import io.aeron.cluster.CommitControl;
import io.unidatum.exchange.runtime.duty.DriverLoop;
import io.unidatum.exchange.runtime.duty.WakingIdle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Decides which sleeping thread of a node is woken at each step of a command. Only the threads that its response
 * depends on are woken at once, and they send their own output. The leader notifies its followers of commits a few
 * milliseconds later, and their services and all archives then work on the whole batch.
 *
 * <p>The {@code on} methods are confined to the driver's loop.
 */
final class CommandPath {
    /** The delay of the followers' execution, and of everything that reads the journal from an archive. */
    private static final long NOTICE_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** A little more than an entry usually takes from its arrival until a follower has executed it. */
    private static final long IN_FLIGHT_NS = NOTICE_DELAY_NS + TimeUnit.MILLISECONDS.toNanos(3);

    /** After their work, the service and the archive look once more for what no signal has announced meanwhile. */
    private static final long IN_FLIGHT_MS = TimeUnit.NANOSECONDS.toMillis(IN_FLIGHT_NS);

    /** Polling pays only for a lone command. Beside more traffic, it would take CPU time from the other commands. */
    private static final int LONE_ENTRY_BYTES = 256;

    private final DriverLoop loop;
    private final WakingIdle logIdle;
    private final WakingIdle serviceIdle;
    private final WakingIdle archiveIdle;
    private final AtomicBoolean hasPublished = new AtomicBoolean();
    private CommitControl commits;
    private long publishedPosition;
    private long commitPosition;

    private volatile boolean isNoticePending;
    private volatile long appendedNs = System.nanoTime() - IN_FLIGHT_NS;

    CommandPath(final DriverLoop loop) {
        this.loop = loop;
        final BooleanSupplier onRecorded = () -> commits != null && commits.onRecorded();
        final BooleanSupplier isSteady = () -> commits != null && commits.isSteady();

        // The end of the loop's pass wakes a leader's log thread, so that the followers are sent the entry first.
        logIdle = loop.group()
                .newMember(waker -> hasPublished.get() && hasPublished.getAndSet(false))
                .sparingDriverIf(() -> loop.trySend(onRecorded))
                .withTimersUpTo(0);
        // While a notice is pending, the service need not wake the loop: the pass that sends the notice comes soon
        // enough.
        serviceIdle = loop.group()
                .newMember(waker -> false)
                .sparingDriverIf(() -> isNoticePending && loop.trySend(isSteady))
                .withTimersUpTo(IN_FLIGHT_MS)
                .polling();
        archiveIdle = loop.group().newMember(this::wakesArchive).withTimersUpTo(IN_FLIGHT_MS);
    }

    IdleStrategy logIdle() {
        return logIdle;
    }

    IdleStrategy serviceIdle() {
        return serviceIdle;
    }

    IdleStrategy archiveIdle() {
        return archiveIdle;
    }

    void onStarted(final CommitControl control) {
        control.delayNotices(NOTICE_DELAY_NS);
        commits = control;
    }

    /** Hands a packet of the leader's log to the log thread. */
    void onLogReceived(final int bytes) {
        appendedNs = System.nanoTime();
        logIdle.wake();
        loop.onPassedOn(bytes);
    }

    /**
     * Follows a duty cycle of the consensus module.
     *
     * @param published how far this member has written the log as leader.
     */
    void onConsensusCycle(final long published, final long committed) {
        if (published != publishedPosition) {
            appendedNs = System.nanoTime();
            if (published - committed <= LONE_ENTRY_BYTES) {
                loop.group().beginPolling(appendedNs);
            } else {
                loop.group().endPolling(appendedNs);
            }
            publishedPosition = published;
            hasPublished.set(true);
        }
        watchNotice();
        if (committed != commitPosition) {
            commitPosition = committed;
            serviceIdle.wake();
            if (committed >= published) {
                loop.group().endPolling(System.nanoTime());
            }
        }
    }

    private void watchNotice() {
        final long delayNs = commits.nextNoticeNs();
        final boolean isPending = delayNs != Long.MAX_VALUE;
        if (isPending) {
            loop.wakeAfter(delayNs);
        }
        if (isPending != isNoticePending) {
            isNoticePending = isPending;
            if (!isPending) {
                archiveIdle.wake();
            }
        }
    }

    /** While commands flow, the archive is woken only once per commit notice. Its other duties wait until then too. */
    private boolean wakesArchive(final IdleStrategy waker) {
        return waker == serviceIdle ? !isNoticePending : System.nanoTime() - appendedNs >= IN_FLIGHT_NS;
    }
}
