package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.FollowedState;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.journal.StateFollower;
import io.unidatum.exchange.marketdata.RedisMailbox.Request;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The publisher's duty cycle: applies the journal to the markets, publishes the feed, and prepares Redis updates. */
final class MarketDataAgent implements Agent, FollowedState, JournalHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MarketDataAgent.class);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LIVE_LAG_BYTES = 64 * 1024;

    private final MarketDataContext context;
    private final StateFollower follower;
    private final Feed feed;
    private final RedisMailbox mailbox;
    private final RedisImager imager;
    private final StartPoints startPoints;
    private volatile PublisherState state = PublisherState.BEGINNING;
    private volatile String problem = "";
    private volatile long publishedSequence;
    private volatile int receivers;
    private ImageLoader loader;
    private PublishedMarkets markets;
    private JournalPoint saved;
    private JournalPoint point = JournalPoint.START;
    private long time;
    private long checkDueNs;
    private long secondDueNs;
    private long redisDueNs;

    MarketDataAgent(
            final MarketDataContext context,
            final String aeronDirectoryName,
            final Feed feed,
            final RedisMailbox mailbox) {
        this.context = context;
        this.follower = new StateFollower(
                new JournalAccess(context.members, aeronDirectoryName, context.ownHost), 1, this::shouldReload, this);
        this.feed = feed;
        this.mailbox = mailbox;
        this.imager = new RedisImager(context.redisBookDepth);
        this.startPoints = new StartPoints(context);
        this.markets = new PublishedMarkets(feed);
        this.checkDueNs = System.nanoTime();
        this.secondDueNs = checkDueNs;
        this.redisDueNs = checkDueNs;
    }

    /** The publisher's lifecycle state. Thread safe. */
    PublisherState state() {
        return state;
    }

    /** A human-readable description of the current problem; empty while healthy. Thread safe. */
    String problem() {
        return problem;
    }

    /** The journal reader's status; null while the state image is being loaded. Thread safe. */
    JournalReaderStatus readerStatus() {
        return state == PublisherState.BEGINNING ? null : follower.status();
    }

    /** Sequence of the last event applied to the markets. Thread safe. */
    long sequence() {
        return publishedSequence;
    }

    /** The last observed number of feed receivers. Thread safe. */
    int receivers() {
        return receivers;
    }

    @Override
    public String roleName() {
        return "market-data";
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        try {
            return switch (state) {
                case BEGINNING -> begin();
                case CATCHING_UP, LIVE -> follow(nowNs);
                case FAILED -> 0;
            };
        } catch (final RuntimeException ex) {
            // One possible cause is that the process stalled for so long that the driver closed the feed's publication.
            LOG.error("market data failed", ex);
            fail(String.valueOf(ex.getMessage()));
            return 0;
        }
    }

    @Override
    public void onClose() {
        follower.close();
    }

    @Override
    public void onEvent(
            final long sequence,
            final long eventTime,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        time = eventTime;
        markets.onEvent(sequence, eventTime, templateId, buffer, offset, blockLength, version);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        markets.onCommandEnd();
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        point = new JournalPoint(lastSequence, position, chainHash);
        if (saved != null && lastSequence >= saved.sequence()) {
            if (lastSequence != saved.sequence() || chainHash != saved.chainHash()) {
                throw new IllegalStateException("the data in Redis is from another journal");
            }
            saved = null;
        }
        markets.onFrameEnd();
    }

    @Override
    public SnapshotMessageHandler reset() {
        loader = new ImageLoader(() -> new PublishedMarkets(feed));
        markets = loader.markets();
        return loader;
    }

    @Override
    public JournalPoint onLoaded(final JournalPoint snapshot) {
        final InitialState initial = startPoints.choose(loader.markets(), snapshot);
        LOG.info(
                "market data begins from={} next_sequence={}",
                initial.description(),
                initial.startAfter().sequence() + 1);
        feed.reset();
        imager.reset();
        markets = initial.markets();
        point = initial.startAfter();
        // The journal point saved in Redis is verified when the replay reaches it. A point at or before the start of
        // the replay is already covered by the state image.
        saved = initial.saved() == null || initial.saved().sequence() <= point.sequence() ? null : initial.saved();
        problem = "";
        state = PublisherState.CATCHING_UP;
        return point;
    }

    @Override
    public JournalHandler journalHandler() {
        return this;
    }

    @Override
    public void onFault(final JournalFault fault, final boolean willReload) {
        if (willReload) {
            LOG.warn("market data restarts cause=\"{}\"", fault.message());
            state = PublisherState.BEGINNING;
        } else {
            fail(fault.message());
        }
    }

    /**
     * Retrying from another starting point is safe until the publisher goes live, because it has published nothing yet.
     */
    private boolean shouldReload(final JournalFault fault) {
        return state == PublisherState.CATCHING_UP && startPoints.next();
    }

    private int begin() {
        final int work = follower.doWork();
        if (work > 0 && !follower.isLoaded()) {
            problem = "the cluster's state cannot be read: " + follower.status().problem();
        }
        return work;
    }

    private int follow(final long nowNs) {
        int work = follower.doWork();
        publishedSequence = point.sequence();
        if (follower.isLoaded() && nowNs - checkDueNs >= 0) {
            checkDueNs = nowNs + CHECK_INTERVAL_NS;
            check(nowNs);
        }
        if (state == PublisherState.LIVE) {
            if (nowNs - secondDueNs >= 0) {
                secondDueNs = nowNs + SECOND_NS;
                moveWindows();
            }
            work += feed.doWork(nowNs, markets, point.sequence(), time);
            receivers = feed.receivers();
            work += supplyRedisImage(nowNs);
        }
        return work;
    }

    private void check(final long nowNs) {
        final JournalReaderStatus status = follower.status();
        final boolean caughtUp = status.connected() && status.lagBytes() >= 0 && status.lagBytes() <= LIVE_LAG_BYTES;
        if (caughtUp && markets.encodingVersion() < EncodingVersions.MIN_SERVED) {
            problem = UpgradeWindow.AWAITS_UPGRADE;
            return;
        }
        problem = status.problem();
        if (state == PublisherState.CATCHING_UP && caughtUp) {
            if (saved != null && status.lagBytes() == 0) {
                follower.fail(
                        new JournalFault(JournalFault.Kind.AHEAD, -1, "the data in Redis is ahead of the journal"));
                return;
            }
            if (saved != null || point.sequence() < markets.booksKnownTo()) {
                // The books are already at the image's sequence, so going live now would imply that earlier trades had
                // been published.
                return;
            }
            LOG.info("market data is live sequence={} journal_members={}", point.sequence(), status.memberIds());
            state = PublisherState.LIVE;
            moveWindows();
            feed.goLive(nowNs);
        }
    }

    private void fail(final String message) {
        LOG.error("market data has stopped sequence={} cause=\"{}\"", point.sequence(), message);
        problem = message;
        state = PublisherState.FAILED;
        follower.close();
        context.failureHandler.accept("market data cannot continue: " + message);
    }

    private void moveWindows() {
        final long minute = TradeWindow.minuteOf(Math.max(time, context.clock.nanoTime()));
        for (final PublishedMarket market : markets.all()) {
            market.window().advance(minute);
        }
    }

    private int supplyRedisImage(final long nowNs) {
        final Request request = mailbox.request();
        if (request == Request.NONE
                || (request == Request.CHANGES && nowNs - redisDueNs < 0 && !imager.hasChanges(markets))) {
            return 0;
        }
        redisDueNs = nowNs + SECOND_NS;
        mailbox.supply(imager.image(markets, request == Request.ALL, point, time));
        return 1;
    }
}
