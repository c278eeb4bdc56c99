package io.unidatum.exchange.marketdata;

import static io.unidatum.exchange.marketdata.EngineMarkets.TICK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.marketdata.BookSnapshotDecoder;
import io.unidatum.exchange.sbe.marketdata.TradeReportDecoder;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FeedTest implements JournalHandler {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final long RESEND_DUE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EngineMarkets engine = new EngineMarkets();
    private final Random random = new Random(42);
    private final int port = FreePorts.basePort(1);
    private ClientDriver driver;
    private Aeron aeron;
    private Publication orders;
    private Feed feed;
    private PublishedMarkets markets;

    @BeforeEach
    void start() {
        driver = ClientDriver.launch(new ClientDriverContext());
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        final Publication publication =
                aeron.addExclusivePublication(Feed.channel("127.0.0.1", port), FeedLayout.STREAM_ID);
        orders = aeron.addExclusivePublication(Feed.channel("127.0.0.1", port), FeedLayout.ORDERS_STREAM_ID);
        feed = new Feed(
                publication,
                new OrderFeed(orders),
                new ReceiverCount(aeron.countersReader(), "127.0.0.1:" + port),
                TimeUnit.MILLISECONDS.toNanos(250));
        markets = new PublishedMarkets(feed);
        deliver(engine.genesis());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void receiverSeesSnapshotThenUpdatesWithoutAGapAndEndsWithThePublishersBook() {
        feed.goLive(System.nanoTime());
        try (FeedReceiver receiver = new FeedReceiver(aeron, port)) {
            until(
                    receiver,
                    () -> receiver.book(1).sequence() >= 0
                            && receiver.book(2).sequence() >= 0
                            && receiver.book(3).sequence() >= 0);
            for (int i = 0; i < 5_000; i++) {
                deliver(engine.randomCommand(random));
                step(receiver);
            }
            until(receiver, () -> isCaughtUp(receiver));
            assertSameMarkets(receiver);
            assertThat(orders.isConnected())
                    .as("orders are sent though nobody asked")
                    .isFalse();
            for (int i = 1; i <= EngineMarkets.SYMBOLS.length; i++) {
                assertThat(receiver.book(i).updates()).isGreaterThan(100);
                assertThat(receiver.book(i).gaps()).isZero();
                assertThat(receiver.book(i).trades()).isEqualTo(engine.trades(i));
            }
        }
    }

    @Test
    void receiverOfOrdersFollowsTheBook() {
        feed.goLive(System.nanoTime());
        try (FeedReceiver receiver = new FeedReceiver(aeron, port);
                OrderReceiver level3 = new OrderReceiver(aeron, port, 1)) {
            tradeAndAwaitOrders(receiver, level3);
        }
    }

    private void tradeAndAwaitOrders(final FeedReceiver receiver, final OrderReceiver level3) {
        for (int i = 0; i < 300 || markets.market(1).orderCount() == 0; i++) {
            deliver(engine.randomCommand(random));
            step(receiver);
            level3.poll();
        }
        until(receiver, () -> level3.poll().equals(quantitiesById()));
    }

    private Map<Long, Long> quantitiesById() {
        final Map<Long, Long> quantities = new HashMap<>();
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            for (RestingOrder order = markets.market(1).orders(side).first(); order != null; order = order.behind()) {
                quantities.put(order.publicId(), order.displayed());
            }
        }
        return quantities;
    }

    @Test
    @Slow
    void receiverThatJoinsLaterGetsBooksTradesAndTickersSoon() {
        feed.goLive(System.nanoTime());
        try (FeedReceiver first = new FeedReceiver(aeron, port)) {
            for (int i = 0; i < 2_000; i++) {
                deliver(engine.randomCommand(random));
                step(first);
            }
            until(first, () -> isCaughtUp(first));
            try (FeedReceiver second = new FeedReceiver(aeron, port)) {
                until(second, () -> {
                    first.poll();
                    return isCaughtUp(second) && !second.book(1).trades().isEmpty();
                });
                assertSameMarkets(second);
                until(second, () -> second.book(3).trades().size() >= 50);
                final List<LastTrade> all = engine.trades(3);
                assertThat(second.book(3).trades()).isEqualTo(all.subList(all.size() - 50, all.size()));
                assertThat(second.heartbeats()).isPositive();
            }
        }
    }

    @Test
    @Slow
    void sendsNoPastUpdatesBeforeItIsLive() {
        try (FeedReceiver receiver = new FeedReceiver(aeron, port)) {
            for (int i = 0; i < 2_000; i++) {
                deliver(engine.randomCommand(random));
                step(receiver);
            }
            feed.goLive(System.nanoTime());
            until(
                    receiver,
                    () -> isCaughtUp(receiver) && receiver.book(1).trades().size() == 50);
            assertSameMarkets(receiver);
            assertThat(receiver.book(1).updates()).isZero();
        }
    }

    @Test
    @Slow
    void stalledReceiverBlocksNoOthersAndLosesNoUpdate() {
        feed.goLive(System.nanoTime());
        try (FeedReceiver receiver = new FeedReceiver(aeron, port)) {
            until(receiver, () -> receiver.book(1).sequence() >= 0);
            final long sequenceBefore = receiver.book(1).sequence();
            // Send far more than fits into the receiver's window while it is not polling.
            for (int i = 0; i < 20_000; i++) {
                deliver(engine.order(
                        1, i % 2 == 0 ? Side.BUY : Side.SELL, (100 + i % 7) * TICK, Decimal8.ONE, i % 3 == 0));
                stepFeed(System.nanoTime());
            }
            assertThat(markets.market(1).flushedSequence())
                    .isLessThan(markets.market(1).sequence());

            until(receiver, () -> isCaughtUp(receiver));
            assertSameMarkets(receiver);
            assertThat(receiver.book(1).gaps()).isZero();
            assertThat(receiver.book(1).sequence()).isGreaterThan(sequenceBefore + 10_000);
        }
    }

    @Test
    void finishesAnInterruptedResendBeforeItSendsANewTrade() {
        final Subscription subscription = useNarrowFeed();
        trade(600);
        feed.goLive(0);
        stepFeed(0);
        stepFeed(RESEND_DUE_NS);
        trade(1);

        assertThat(receiveRunsOfTrades(subscription)).containsExactly(tradeSequences());
    }

    @Test
    void sendsASnapshotWhereItLeavesTradesOut() {
        final Subscription subscription = useNarrowFeed();
        feed.goLive(0);
        trade(2 * PublishedMarket.MAX_RECENT_TRADES);

        assertThat(receiveRunsOfTrades(subscription)).hasSize(2).allSatisfy(run -> assertThat(tradeSequences())
                .containsSequence(run));
    }

    @Test
    void countsATradeOnceIfItsMarketWasSavedAfterTheCommonPoint() {
        final List<JournalFrame> frames = new ArrayList<>(engine.order(1, Side.SELL, TICK, Decimal8.ONE, false));
        frames.addAll(engine.order(1, Side.BUY, TICK, Decimal8.ONE, true));
        deliver(frames);
        final TradeWindow window = markets.market(1).window();
        final SavedTrades.SavedMarket saved = new SavedTrades.SavedMarket(
                List.copyOf(engine.trades(1)), List.of(window.minute(window.newestMinute())), 0);

        markets = new PublishedMarkets(feed);
        final PublishedMarket restored = markets.add(1, EngineMarkets.SYMBOLS[0]);
        markets.restoreTrades(new SavedTrades(JournalPoint.START, Map.of(restored.symbol(), saved)));
        deliver(frames);
        trade(1);

        assertThat(restored.window().summary().tradeCount()).isEqualTo(2);
        assertThat(restored.tradesAfter(0, 10)).hasSize(2);
    }

    @Test
    void deepBookIsCutInSnapshotsAtTheBestLevels() {
        for (int i = 0; i < 1_500; i++) {
            deliver(engine.order(2, Side.BUY, (10_000 - i) * TICK, Decimal8.ONE, false));
        }
        feed.goLive(System.nanoTime());
        try (FeedReceiver receiver = new FeedReceiver(aeron, port)) {
            until(receiver, () -> receiver.book(2).sequence() == 1_500);
            assertThat(receiver.book(2).bids()).hasSize(FeedLayout.MAX_SNAPSHOT_LEVELS);
            assertThat(receiver.book(2).bids().keySet())
                    .startsWith(10_000 * TICK)
                    .endsWith((10_000 - 999) * TICK);
        }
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
        markets.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        markets.onCommandEnd();
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        markets.onFrameEnd();
    }

    /**
     * Switches to a feed with a small term buffer. It is back-pressured after a few hundred messages unless the
     * returned subscription is polled.
     */
    private Subscription useNarrowFeed() {
        final String channel = "aeron:ipc?term-length=64k";
        final Subscription subscription = aeron.addSubscription(channel, FeedLayout.STREAM_ID);
        final Publication publication = aeron.addExclusivePublication(channel, FeedLayout.STREAM_ID);
        await().until(() -> subscription.isConnected() && publication.availableWindow() > 0);
        feed = new Feed(publication, new OrderFeed(orders), () -> 1, TimeUnit.MILLISECONDS.toNanos(250));
        markets = new PublishedMarkets(feed);
        markets.add(1, EngineMarkets.SYMBOLS[0]);
        return subscription;
    }

    private void trade(final int count) {
        for (int i = 0; i < count; i++) {
            deliver(engine.order(1, Side.SELL, TICK, Decimal8.ONE, false));
            deliver(engine.order(1, Side.BUY, TICK, Decimal8.ONE, true));
        }
    }

    private List<Long> tradeSequences() {
        return engine.trades(1).stream().map(LastTrade::instrumentSequence).toList();
    }

    /** Receives up to the newest trade. Returns the trades' sequences, split wherever a snapshot came between them. */
    private List<List<Long>> receiveRunsOfTrades(final Subscription subscription) {
        final long newest = Collections.max(tradeSequences());
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final TradeReportDecoder report = new TradeReportDecoder();
        final Deque<List<Long>> runs = new ArrayDeque<>();
        runs.add(new ArrayList<>());
        final FragmentHandler handler = (buffer, offset, length, frame) -> {
            final int templateId = header.wrap(buffer, offset).templateId();
            if (templateId == TradeReportDecoder.TEMPLATE_ID) {
                runs.getLast()
                        .add(report.wrapAndApplyHeader(buffer, offset, header).instrumentSequence());
            } else if (templateId == BookSnapshotDecoder.TEMPLATE_ID
                    && !runs.getLast().isEmpty()) {
                runs.add(new ArrayList<>());
            }
        };
        await().until(() -> {
            stepFeed(RESEND_DUE_NS);
            while (subscription.poll(handler, 1) > 0) {
                if (runs.getLast().contains(newest)) {
                    return true;
                }
            }
            return false;
        });
        return List.copyOf(runs);
    }

    private void deliver(final List<JournalFrame> frames) {
        frames.forEach(frame -> frame.deliver(this));
    }

    private void stepFeed(final long nowNs) {
        final ExchangeStateMachine machine = engine.machine();
        feed.doWork(nowNs, markets, machine.lastSequence(), machine.time());
    }

    private void step(final FeedReceiver receiver) {
        stepFeed(System.nanoTime());
        receiver.poll();
    }

    private void until(final FeedReceiver receiver, final BooleanSupplier condition) {
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(1)).until(() -> {
            step(receiver);
            return condition.getAsBoolean();
        });
    }

    private boolean isCaughtUp(final FeedReceiver receiver) {
        for (int i = 1; i <= EngineMarkets.SYMBOLS.length; i++) {
            final FeedReceiver.Book book = receiver.book(i);
            final long sequence = engine.book(i).sequence();
            if (book.sequence() != sequence || book.tickerSequence() != sequence) {
                return false;
            }
        }
        return receiver.journalSequence() == engine.machine().lastSequence();
    }

    private void assertSameMarkets(final FeedReceiver receiver) {
        for (int i = 1; i <= EngineMarkets.SYMBOLS.length; i++) {
            final FeedReceiver.Book book = receiver.book(i);
            assertThat(book.bids()).containsExactlyEntriesOf(engine.book(i).bids());
            assertThat(book.asks()).containsExactlyEntriesOf(engine.book(i).asks());
            assertThat(book.status()).isEqualTo(engine.book(i).status());
            assertThat(book.window()).isEqualTo(markets.market(i).window().summary());
            assertThat(book.window().tradeCount()).isEqualTo(engine.trades(i).size());
        }
    }
}
