package io.unidatum.exchange.client.journal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the newest snapshot into a {@link FollowedState}, and then applies the event journal to it. Every process that
 * keeps a copy of the exchange's state in memory uses this class, and chooses a {@link FaultPolicy}.
 *
 * <p>An unreachable cluster is not a fault: the follower tries again until it is closed. The duty cycle that loads a
 * snapshot blocks for as long as data keeps arriving, because the time that this takes grows with the state.
 *
 * <p>Call {@link #doWork()} from a single thread, or use an agent runner. {@link #status()} is thread safe.
 */
public final class StateFollower implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StateFollower.class);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String LOADING = "looking for a state image";

    private final JournalAccess journal;
    private final int feeds;
    private final FaultPolicy policy;
    private final FollowedState state;
    private long nextLoadNs = System.nanoTime();
    private boolean isLive;
    private boolean isStopped;
    private volatile JournalReader reader;
    private volatile JournalReaderStatus statusWithoutReader = disconnected(JournalPoint.START, null, LOADING);

    /**
     * Creates a follower. It does not connect until the first {@link #doWork()}.
     *
     * @param feeds the number of members to read from at once; see {@link JournalReaderContext#feeds}.
     */
    public StateFollower(
            final JournalAccess journal, final int feeds, final FaultPolicy policy, final FollowedState state) {
        this.journal = journal;
        this.feeds = feeds;
        this.policy = policy;
        this.state = state;
    }

    /** Takes frames live from the leader; see {@link JournalReaderContext#live}. Call before the first duty cycle. */
    public StateFollower live() {
        isLive = true;
        return this;
    }

    @Override
    public int doWork() {
        final JournalReader current = reader;
        if (current != null) {
            return follow(current);
        }
        return isStopped || System.nanoTime() - nextLoadNs < 0 ? 0 : load();
    }

    /** Whether the state has been loaded, and no fault has occurred since. Thread safe. */
    public boolean isLoaded() {
        return reader != null;
    }

    /** Returns the progress in the journal, or the reason why it is not being read. Thread safe. */
    public JournalReaderStatus status() {
        final JournalReader current = reader;
        return current == null ? statusWithoutReader : current.status();
    }

    /** Ends the reading of the journal and applies the policy. The owner may call this between duty cycles. */
    public void fail(final JournalFault fault) {
        closeReader(fault, fault.message());
        isStopped = isStopped || !policy.shouldReload(fault);
        LOG.error(
                "event=journal_fault kind={} member={} reloading={} reason=\"{}\"",
                fault.kind(),
                fault.memberId(),
                !isStopped,
                fault.message());
        state.onFault(fault, !isStopped);
    }

    @Override
    public String roleName() {
        return "state-follower";
    }

    @Override
    public void onClose() {
        close();
    }

    /** Disconnects from the archives. Call from the follower's thread, or after that thread has ended. */
    @Override
    public void close() {
        if (!isStopped) {
            isStopped = true;
            closeReader(null, "closed");
        }
    }

    private int load() {
        try {
            final JournalPoint snapshot =
                    StateImage.load(journal, state.reset()).orElse(JournalPoint.START);
            final JournalPoint start = state.onLoaded(snapshot);
            final JournalReaderContext ctx = journal.readerContext(start, state.journalHandler());
            ctx.feeds = feeds;
            ctx.live = isLive;
            ctx.awaitsAbsentMembers = false;
            reader = new JournalReader(ctx);
        } catch (final RuntimeException ex) {
            final String problem = Objects.requireNonNullElse(ex.getMessage(), ex.toString());
            if (!problem.equals(statusWithoutReader.problem())) {
                LOG.warn("event=state_image_not_reached reason=\"{}\"", problem);
                LOG.debug("event=state_image_not_reached", ex);
            }
            statusWithoutReader = disconnected(JournalPoint.START, null, problem);
        }
        // Set the delay even after a successful load, so that a recurring fault cannot cause a tight reload loop.
        nextLoadNs = System.nanoTime() + RETRY_NS;
        return 1;
    }

    private int follow(final JournalReader current) {
        int work = 0;
        try {
            work = current.doWork();
        } catch (final RuntimeException ex) {
            if (current.status().fault() == null) {
                throw ex;
            }
            LOG.warn("event=journal_handler_failed", ex);
        }
        final JournalFault fault = current.status().fault();
        if (fault != null) {
            fail(fault);
        }
        return work;
    }

    private void closeReader(final JournalFault fault, final String problem) {
        final JournalReader current = reader;
        statusWithoutReader = disconnected(status().point(), fault, problem);
        reader = null;
        CloseHelper.close(current);
    }

    private static JournalReaderStatus disconnected(
            final JournalPoint point, final JournalFault fault, final String problem) {
        return new JournalReaderStatus(false, false, false, List.of(), point, 0, -1, fault, problem);
    }
}
