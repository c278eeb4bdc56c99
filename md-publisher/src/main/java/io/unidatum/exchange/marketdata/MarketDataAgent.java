package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.marketdata.RedisMailbox.Request;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The publisher's duty cycle: applies the journal to the markets, publishes the feed, and prepares Redis updates. */
final class MarketDataAgent implements Agent, JournalHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MarketDataAgent.class);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LIVE_LAG_BYTES = 64 * 1024;

    private final MarketDataContext context;
    private final String aeronDirectoryName;
    private final Feed feed;
    private final RedisMailbox mailbox;
    private final RedisImager imager;
    private final StartPoints startPoints;
    private volatile PublisherState state = PublisherState.BEGINNING;
    private volatile String problem = "";
    private volatile JournalReader reader;
    private volatile long publishedSequence;
    private volatile int receivers;
    private Markets markets;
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
        this.aeronDirectoryName = aeronDirectoryName;
        this.feed = feed;
        this.mailbox = mailbox;
        this.imager = new RedisImager(context.redisBookDepth);
        this.startPoints = new StartPoints(context, aeronDirectoryName, feed);
        this.markets = new Markets(feed);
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

    /** The journal reader's status; null before the reader is created. Thread safe. */
    JournalReaderStatus readerStatus() {
        final JournalReader current = reader;
        return current == null ? null : current.status();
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
                case BEGINNING -> nowNs - checkDueNs >= 0 ? begin(nowNs) : 0;
                case CATCHING_UP, LIVE -> follow(nowNs);
                case FAILED -> 0;
            };
        } catch (final RuntimeException ex) {
            // For example, the driver closes the feed's publication if the process stalls for too long.
            LOG.error("market data failed", ex);
            fail(String.valueOf(ex.getMessage()));
            return 0;
        }
    }

    @Override
    public void onClose() {
        closeReader();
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
    public void onFrameEnd(
            final long lastSequence, final long position, final long chainHash, final boolean lastOfCommand) {
        point = new JournalPoint(lastSequence, position, chainHash);
        if (saved != null && lastSequence >= saved.sequence()) {
            if (lastSequence != saved.sequence() || chainHash != saved.chainHash()) {
                throw new IllegalStateException("the data in Redis is from another journal");
            }
            saved = null;
        }
        markets.onFrameEnd(lastOfCommand);
    }

    private int begin(final long nowNs) {
        final InitialState initial;
        try {
            initial = startPoints.load();
        } catch (final RuntimeException ex) {
            problem = "the cluster's state cannot be read: " + ex.getMessage();
            checkDueNs = System.nanoTime() + RETRY_INTERVAL_NS;
            return 0;
        }
        LOG.info(
                "market data begins from={} next_sequence={}",
                initial.description(),
                initial.startAfter().sequence() + 1);
        feed.reset();
        imager.reset();
        markets = initial.markets();
        point = initial.startAfter();
        // Only a saved point after the start point is verified during replay; the image covers earlier ones.
        saved = initial.saved() == null || initial.saved().sequence() <= point.sequence() ? null : initial.saved();
        final JournalAccess journal = new JournalAccess(context.members, aeronDirectoryName, context.ownHost);
        reader = new JournalReader(journal.readerContext(point, this));
        problem = "";
        state = PublisherState.CATCHING_UP;
        checkDueNs = nowNs;
        return 1;
    }

    private int follow(final long nowNs) {
        int work = read();
        publishedSequence = point.sequence();
        if (nowNs - checkDueNs >= 0) {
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

    private int read() {
        try {
            return reader.doWork();
        } catch (final RuntimeException ex) {
            // The reader has stopped. Schedule an immediate check of its status, which contains the fault.
            LOG.warn("market data cannot use the journal cause=\"{}\"", ex.getMessage());
            checkDueNs = System.nanoTime();
            return 0;
        }
    }

    private void check(final long nowNs) {
        final JournalReaderStatus status = reader.status();
        problem = status.problem();
        if (status.fault() != null) {
            onFault(status.fault().message());
            return;
        }
        final boolean caughtUp = status.connected() && status.lagBytes() >= 0 && status.lagBytes() <= LIVE_LAG_BYTES;
        if (state == PublisherState.CATCHING_UP && caughtUp) {
            if (saved != null && status.lagBytes() == 0) {
                onFault("the data in Redis is ahead of the journal");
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

    private void onFault(final String message) {
        if (state == PublisherState.CATCHING_UP && startPoints.next()) {
            closeReader();
            LOG.warn("market data restarts cause=\"{}\"", message);
            state = PublisherState.BEGINNING;
        } else {
            fail(message);
        }
    }

    private void fail(final String message) {
        LOG.error("market data has stopped sequence={} cause=\"{}\"", point.sequence(), message);
        problem = message;
        state = PublisherState.FAILED;
        closeReader();
        context.failureHandler.accept("market data cannot continue: " + message);
    }

    private void moveWindows() {
        final long minute = TradeWindow.minuteOf(Math.max(time, context.clock.nanoTime()));
        for (final Market market : markets.all()) {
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

    private void closeReader() {
        final JournalReader current = reader;
        if (current != null) {
            current.close();
        }
    }
}
