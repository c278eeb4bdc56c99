package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.Unchecked;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A view of the exchange's state that a background thread keeps current from the journal.
 *
 * <p>One lock guards the view, so the journal is not applied while a caller holds it. Callers wait until the view
 * includes the last sequence seen by the cluster session, so they read their own writes and never see a partly applied
 * command. Thread safe.
 */
final class LiveView implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveView.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<MemberEndpoints> members;
    private final String aeronDirectoryName;
    private final String replayHost;
    private final LongSupplier lastSequence;
    /** The lock is fair, so that the journal thread cannot starve callers while it catches up. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Condition progress = lock.newCondition();
    private final Thread thread = new Thread(this::run, "live-view");
    private ExchangeView view;
    private volatile String problem = "it is being read for the first time";
    private volatile boolean isClosed;

    /**
     * Starts following the journal.
     *
     * @param lastSequence supplies the minimum sequence that the view must reach before {@link #hold} returns.
     */
    LiveView(
            final List<MemberEndpoints> members,
            final String aeronDirectoryName,
            final String replayHost,
            final LongSupplier lastSequence) {
        this.members = members;
        this.aeronDirectoryName = aeronDirectoryName;
        this.replayHost = replayHost;
        this.lastSequence = lastSequence;
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Locks the view for the calling thread until it calls {@link #release}.
     *
     * @return the view, which must not be used after the release.
     * @throws UserError if the view does not catch up in time.
     */
    ExchangeView hold() {
        lock.lock();
        long leftNs = TIMEOUT_NS;
        final long minSequence = lastSequence.getAsLong();
        try {
            while (view == null || view.sequence() < minSequence || !view.isBetweenCommands()) {
                if (leftNs <= 0) {
                    release();
                    throw new UserError("the state of the exchange cannot be read now: " + problem);
                }
                leftNs = progress.awaitNanos(leftNs);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            release();
            throw new UserError("interrupted");
        }
        return view;
    }

    /** Releases all of the calling thread's holds on the view. */
    void release() {
        while (lock.isHeldByCurrentThread()) {
            lock.unlock();
        }
    }

    private void run() {
        while (!isClosed) {
            try {
                follow();
            } catch (final RuntimeException ex) {
                problem = String.valueOf(ex.getMessage());
                LOG.warn("event=state_not_read reason=\"{}\"", problem);
            }
            if (!isClosed) {
                LockSupport.parkNanos(this, RETRY_NS);
            }
        }
    }

    /** Reads until a fault. The old state stays visible while it is reloaded, unless the cluster has lost it. */
    private void follow() {
        final long target = ViewLoader.lastSequence(members);
        final ExchangeView next = new ExchangeView(1, 1, 1);
        final IdleStrategy idle = IdleStrategies.ADAPTIVE.create();
        try (JournalReader reader = ViewLoader.open(members, aeronDirectoryName, replayHost, next)) {
            while (!isClosed) {
                idle.idle(step(reader, next, target));
                problem = reader.status().problem();
                if (reader.status().fault() != null) {
                    if (reader.status().fault().isHistoryLost()) {
                        discardView();
                    }
                    throw new IllegalStateException(problem);
                }
            }
        }
    }

    private void discardView() {
        lock.lock();
        try {
            view = null;
        } finally {
            lock.unlock();
        }
    }

    private int step(final JournalReader reader, final ExchangeView next, final long target) {
        lock.lock();
        try {
            final int work = reader.doWork();
            if (view != next && next.sequence() >= target) {
                view = next;
            }
            if (work > 0) {
                progress.signalAll();
            }
            return work;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        Unchecked.await(() -> thread.join(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS)));
    }
}
