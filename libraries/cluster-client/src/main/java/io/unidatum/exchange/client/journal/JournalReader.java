package io.unidatum.exchange.client.journal;

import io.aeron.Aeron;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.duty.AeronClients;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the event journal from a given point, replaying it from a member's archive and then tailing the live
 * recording. If the member fails, the reader switches to another without gaps or duplicates. It verifies every frame's
 * sequence and chained hash, and stops with a {@link JournalFault} on a mismatch. It also stops if the leader's history
 * lacks events that were already read; see {@link HistoryCheck}.
 *
 * <p>A reader that is configured as {@linkplain JournalReaderContext#live live} also receives each frame directly from
 * the leader. While those frames suffice, it suspends its replays but keeps the archives' sessions, so that it can
 * replay at once what an election or an overflow makes it miss.
 *
 * <p>Call {@link #doWork()} from a single thread, or use an agent runner. {@link #status()} is thread safe.
 */
public final class JournalReader implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReader.class);
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long AERON_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** Initial back-off between connection attempts. It doubles up to {@link #MAX_RETRY_NS}. */
    private static final long MIN_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long MAX_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalReaderContext ctx;
    private final JournalMerge merge;
    private final MemberRotation rotation;
    private final MemberFeed[] feeds;
    private final long[] retryAtNs;
    private final ExecutorService surveyThread = Daemons.pool("history-check", 1, 1);
    private final HistoryCheck history;
    private final LiveSwitch liveSwitch = new LiveSwitch();
    private final LiveFeed liveFeed;
    private final List<LiveSubscription> liveSubscriptions = new ArrayList<>();
    private boolean isLive;
    private Aeron aeron;
    private long nextAeronNs = System.nanoTime();
    private long nextStatusNs = nextAeronNs;
    private JournalFault fault;
    private boolean isClosed;
    private volatile JournalReaderStatus status;

    /** Creates a reader. It does not connect until the first {@link #doWork()}. */
    public JournalReader(final JournalReaderContext ctx) {
        ctx.conclude();
        this.ctx = ctx;
        this.merge = new JournalMerge(ctx.startAfter, ctx.handler);
        this.liveFeed = new LiveFeed(ctx, merge, liveSwitch);
        this.rotation = new MemberRotation(ctx.members, MIN_RETRY_NS, MAX_RETRY_NS);
        this.feeds = new MemberFeed[Math.min(ctx.feeds, ctx.members.size())];
        this.retryAtNs = new long[feeds.length];
        for (int i = 0; i < feeds.length; i++) {
            retryAtNs[i] = nextAeronNs;
        }
        this.history = new HistoryCheck(this::survey, merge.delivered(), ctx.handler.storedPoint(), nextAeronNs);
        this.status =
                new JournalReaderStatus(false, false, false, List.of(), ctx.startAfter, 0, -1, null, "not started");
    }

    /**
     * Delivers the frames that have arrived and maintains the feeds.
     *
     * @return the work count; always 0 after a fault.
     * @throws RuntimeException if the handler throws, which also stops the reader.
     */
    @Override
    public int doWork() {
        if (fault != null || isClosed) {
            return 0;
        }
        final long nowNs = System.nanoTime();
        int work = 0;
        if (isAeronReady(nowNs)) {
            work += AeronClients.conduct(aeron);
            // The call above closes the Aeron client if it has timed out after a long stall.
            if (ctx.live && !aeron.isClosed()) {
                work += pollLive(nowNs);
            }
            for (int i = 0; i < feeds.length && fault == null && !aeron.isClosed(); i++) {
                work += pollFeed(i, nowNs);
            }
        }
        if (fault == null && nowNs - nextStatusNs >= 0) {
            nextStatusNs = nowNs + STATUS_INTERVAL_NS;
            checkHistory(nowNs);
            publishStatus();
        }
        return work;
    }

    @Override
    public String roleName() {
        return "journal-reader";
    }

    @Override
    public void onClose() {
        close();
    }

    /** Returns the reader's status, which {@link #doWork()} refreshes if it is older than 50 ms. Thread safe. */
    public JournalReaderStatus status() {
        return status;
    }

    /** Disconnects from the archives. Call from the reader's thread, or after that thread has ended. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            surveyThread.shutdownNow();
            closeFeeds();
            CloseHelper.quietClose(aeron);
            publishStatus();
        }
    }

    /** A leader announces the end of its journal to a live reader every second, which upholds a survey unasked. */
    private CompletableFuture<ClusterSurvey> survey(final ClusterSurvey earlier) {
        if (earlier != null && isLive) {
            return CompletableFuture.completedFuture(earlier);
        }
        return CompletableFuture.supplyAsync(() -> ClusterSurvey.take(ctx.members, earlier), surveyThread);
    }

    private void checkHistory(final long nowNs) {
        final boolean isLeftBehind = history.poll(nowNs, status.memberIds());
        if (history.fault() != null) {
            stop(history.fault());
        } else if (isLeftBehind) {
            leaveStrandedMembers(nowNs);
        }
    }

    /**
     * Disconnects from members that are cut off from the leader. They would never deliver the next frame, which is
     * needed to verify that the reader's history matches the leader's.
     */
    private void leaveStrandedMembers(final long nowNs) {
        for (int i = 0; i < feeds.length; i++) {
            final MemberFeed feed = feeds[i];
            if (feed != null
                    && feed.isFollowing()
                    && feed.recordedPosition() <= merge.delivered().position()
                    && !history.followsLeader(feed.member().memberId())) {
                feed.lose("it does not follow the leader, whose journal is longer");
                onLost(i, true, nowNs);
            }
        }
    }

    private boolean isAeronReady(final long nowNs) {
        if (aeron != null && !aeron.isClosed()) {
            return true;
        }
        closeFeeds();
        if (nowNs - nextAeronNs < 0) {
            return false;
        }
        try {
            aeron = Aeron.connect(new Aeron.Context()
                    .epochClock(ProcessClock.INSTANCE)
                    .aeronDirectoryName(ctx.aeronDirectoryName)
                    .clientName(roleName())
                    .useConductorAgentInvoker(true)
                    .subscriberErrorHandler(JournalReader::onAeronError)
                    .errorHandler(JournalReader::onAeronError));
            return true;
        } catch (final RuntimeException ex) {
            nextAeronNs = System.nanoTime() + AERON_RETRY_NS;
            LOG.error("action=connect-media-driver dir={} failed", ctx.aeronDirectoryName, ex);
            return false;
        }
    }

    private static void onAeronError(final Throwable error) {
        LOG.warn("action=journal-reader-aeron", error);
    }

    private int pollLive(final long nowNs) {
        if (liveSubscriptions.isEmpty()) {
            ctx.members.forEach(
                    member -> liveSubscriptions.add(new LiveSubscription(aeron, member, ctx.replayHost, liveFeed)));
        }
        int work = 0;
        for (int i = 0; i < liveSubscriptions.size(); i++) {
            final LiveSubscription subscription = liveSubscriptions.get(i);
            try {
                work += liveFeed.poll(subscription, nowNs);
            } catch (final JournalStopException ex) {
                onStop(subscription.memberId(), ex);
                return 1;
            }
        }
        if (isLive != liveSwitch.isLive(merge.delivered().position(), highestRecordedPosition(), nowNs)) {
            isLive = !isLive;
            nextStatusNs = nowNs;
            LOG.info("action=journal-source source={} from=\"{}\"", isLive ? "live" : "replay", merge.delivered());
        }
        return work;
    }

    private long highestRecordedPosition() {
        long highest = Aeron.NULL_VALUE;
        for (final MemberFeed feed : feeds) {
            if (feed != null) {
                highest = Math.max(highest, feed.recordedPosition());
            }
        }
        return highest;
    }

    private int pollFeed(final int index, final long nowNs) {
        final MemberFeed feed = feeds[index];
        if (feed == null) {
            // Open only the first feed until it has found the start position, or the feeds could start at different
            // frames.
            if (nowNs - retryAtNs[index] >= 0
                    && (index == 0 || merge.delivered().isPositionKnown())) {
                retryAtNs[index] = nowNs + MAX_RETRY_NS;
                openFeed(index, nowNs);
                return 1;
            }
            return 0;
        }
        final boolean wasFollowing = feed.isFollowing();
        feed.hold(isAnotherCatchingUp(feed));
        feed.suspend(isLive);
        final int work;
        try {
            work = feed.poll(nowNs);
        } catch (final JournalStopException ex) {
            onStop(feed.member().memberId(), ex);
            return 1;
        }
        if (wasFollowing != feed.isFollowing()) {
            nextStatusNs = nowNs;
        }
        if (feed.isLost()) {
            onLost(index, wasFollowing, nowNs);
        } else if (!wasFollowing && feed.isFollowing()) {
            rotation.onFollowing(feed.member());
            LOG.info(
                    "action=journal-follow member={} from=\"{}\"", feed.member().memberId(), merge.delivered());
        }
        return work;
    }

    /** Only one feed catches up at a time, because replaying a long history twice would double the load. */
    private boolean isAnotherCatchingUp(final MemberFeed waiting) {
        for (final MemberFeed feed : feeds) {
            if (feed != null && feed != waiting && feed.isCatchingUp()) {
                return true;
            }
        }
        return false;
    }

    private void openFeed(final int index, final long nowNs) {
        final MemberEndpoints member = rotation.next(feeds);
        try {
            feeds[index] = new MemberFeed(ctx, member, aeron, merge, nowNs);
        } catch (final RuntimeException ex) {
            rotation.onLost(member, String.valueOf(ex.getMessage()), false, false);
            LOG.warn("action=journal-feed-open member={} failed", member.memberId(), ex);
        }
    }

    private void onLost(final int index, final boolean wasFollowing, final long nowNs) {
        final MemberFeed feed = feeds[index];
        feeds[index] = null;
        feed.close();
        final boolean isNew = rotation.onLost(feed.member(), feed.problem(), feed.isTrimmed(), wasFollowing);
        if (isNew || wasFollowing) {
            LOG.warn(
                    "action=journal-feed-lost member={} reason=\"{}\"",
                    feed.member().memberId(),
                    feed.problem());
        }
        retryAtNs[index] = nowNs + (wasFollowing ? 0 : rotation.retryDelayNs());
        if (ctx.awaitsAbsentMembers ? rotation.areAllTrimmed() : rotation.areAllAvailableTrimmed()) {
            stop(new JournalFault(
                    JournalFault.Kind.TRIMMED,
                    -1,
                    "no member's journal goes back to " + merge.delivered() + " (" + rotation.problems()
                            + "): load a state image and continue from there"));
        }
    }

    private void onStop(final int memberId, final JournalStopException ex) {
        stop(new JournalFault(ex.kind(), memberId, "journal of member " + memberId + ": " + ex.getMessage()));
        if (ex.kind() == JournalFault.Kind.HANDLER && ex.getCause() instanceof RuntimeException cause) {
            throw cause;
        }
    }

    private void stop(final JournalFault newFault) {
        fault = newFault;
        LOG.error(
                "action=journal-stop kind={} member={} reason=\"{}\"", fault.kind(), fault.memberId(), fault.message());
        closeFeeds();
        publishStatus();
    }

    private void closeFeeds() {
        liveSubscriptions.forEach(LiveSubscription::close);
        liveSubscriptions.clear();
        isLive = false;
        for (int i = 0; i < feeds.length; i++) {
            CloseHelper.quietClose(feeds[i]);
            feeds[i] = null;
        }
    }

    private void publishStatus() {
        final List<Integer> following = new ArrayList<>(feeds.length);
        long lagBytes = -1;
        String waiting = "";
        for (final MemberFeed feed : feeds) {
            if (feed != null && feed.isFollowing()) {
                following.add(feed.member().memberId());
                if (feed.recordedPosition() >= 0 && merge.delivered().isPositionKnown()) {
                    final long behind =
                            feed.recordedPosition() - merge.delivered().position();
                    lagBytes = Math.max(lagBytes, Math.max(0, behind));
                }
            } else if (feed != null && !feed.problem().isEmpty()) {
                waiting = "member " + feed.member().memberId() + ": " + feed.problem();
            }
        }
        final String problem;
        if (fault != null) {
            problem = fault.message();
        } else if (isClosed) {
            problem = "closed";
        } else if (!following.isEmpty()) {
            problem = "";
        } else {
            problem = waiting.isEmpty() ? rotation.problems() : waiting;
        }
        status = new JournalReaderStatus(
                !following.isEmpty(),
                fault == null && history.isConfirmed(following),
                isLive,
                List.copyOf(following),
                merge.delivered().point(),
                merge.lastFrameTime(),
                lagBytes,
                fault,
                problem);
    }
}
