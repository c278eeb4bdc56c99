package io.unidatum.exchange.gateway.core.market;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.publicdata.OrderEventKind;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares what subscribers build from a gateway's messages with the books of a real state machine. */
class JournalFeedTest {
    private static final long ONE = Decimal8.ONE;
    private static final long MAKER = 1_001;
    private static final long TAKER = 1_002;
    private static final List<Channel> CHANNELS = List.of(Channel.ORDERBOOK, Channel.LEVEL3, Channel.LEVEL3_COMPLETE);
    private static final Ed25519Key OPERATOR = Ed25519Key.generate();
    private static final Ed25519Key GATEWAY = Ed25519Key.generate();

    private final SteppedGateway gateway = new SteppedGateway();
    private final List<SteppedGateway> following = new ArrayList<>(List.of(gateway));
    private final JournalSink journal = (buffer, offset, length, first, count, hash, position) ->
            following.forEach(each -> each.onFrame(buffer, offset, length, first, count, hash, position));
    private ExchangeStateMachine machine;
    private long timeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());

    @Test
    @Slow
    void shouldAgreeBetweenGatewaysWhateverTheirImagesAndFrames() {
        Property.tries(6).check(seeds(), seed -> new JournalFeedTest().compareGateways(seed));
    }

    private void compareGateways(final long seed) {
        final Random random = new Random(seed);
        final RandomHistory history = new RandomHistory(seed, EncodingVersions.GROUPS, journal);
        machine = history.machine();
        final List<BookReader> first = subscribeToAll(gateway);
        for (int i = random.nextInt(300); i > 0; i--) {
            history.step();
            gateway.settle();
        }
        final SteppedGateway late = new SteppedGateway();
        late.endsFrame = () -> random.nextInt(20) == 0;
        SteppedGateway.load(machine, late.view);
        following.add(late);
        final List<BookReader> second = subscribeToAll(late);
        final int earlierEvents = first.get(2).events.size();
        for (int i = 0; i < 60; i++) {
            for (int steps = 1 + random.nextInt(9); steps > 0; steps--) {
                history.step();
                gateway.settle();
            }
            late.settle();
            assertTrueBooks(first);
            assertTrueBooks(second);
        }

        for (int i = 0; i < CHANNELS.size(); i++) {
            final Map<Long, Long> shared = second.get(i).checksums;
            shared.keySet().retainAll(first.get(i).checksums.keySet());
            assertThat(shared).isNotEmpty();
            assertThat(first.get(i).checksums).containsAllEntriesOf(shared);
        }
        final List<BookReader.Event> events = first.get(2).events;
        assertThat(second.get(2).events).isNotEmpty().isEqualTo(events.subList(earlierEvents, events.size()));
        assertThat(gateway.hub.market(1).latestTrades(MarketHub.MAX_TRADES))
                .containsAll(late.hub.market(1).latestTrades(MarketHub.MAX_TRADES));
        assertThat(second).allMatch(reader -> reader.snapshots == 1);
    }

    @Test
    void shouldShowEveryShortLivedOrderOfABurstInOneMessageAndNameTheOrderOfEachTrade() {
        open(EncodingVersions.GROUPS);
        final List<BookReader> readers = subscribeToAll(gateway);
        final List<BookReader.Event> expected = new ArrayList<>();
        for (int i = 1; i <= 50; i++) {
            final long id = 3L * i - 2;
            final long orderId = place(MAKER, Side.SELL, 100, 3);
            place(TAKER, Side.BUY, 100, 1);
            send(GATEWAY, TestCommands.cancelOrder(MAKER, orderId));
            assertThat(gateway.view.order(orderId).publicId()).isEqualTo(id);
            expected.add(new BookReader.Event(id, OrderEventKind.ADD, id, 3 * ONE, 0, 0));
            expected.add(new BookReader.Event(id + 1, OrderEventKind.TRADE, id, 2 * ONE, i, ONE));
            expected.add(new BookReader.Event(id + 2, OrderEventKind.REMOVE, id, 0, 0, 0));
        }
        gateway.settle();

        assertThat(readers.get(2).events).isEqualTo(expected);
        assertThat(readers).allMatch(reader -> reader.messages == 2, "a snapshot and one update");
    }

    @Test
    void shouldKeepTheTopOfADeepBookExactWhileItIsSweptAway() {
        open(EncodingVersions.GROUPS);
        final List<BookReader> readers = subscribeToAll(gateway);
        final int levels = 2 * BestLevels.CAPACITY + 500;
        for (int level = 0; level < levels; level++) {
            place(MAKER, Side.SELL, 100 + level * 7L % levels, 1);
        }
        for (final int quantity : new int[] {1, 700, 2_500, 1_000}) {
            place(TAKER, Side.BUY, 100 + levels, quantity);
            gateway.settle();
            assertTrueBooks(readers);
        }
        assertThat(readers).allMatch(reader -> reader.snapshots == 1);
    }

    @Test
    void shouldSendTheChangesThatALargeSnapshotMissesWhileItIsEncoded() {
        final List<BookReader> readers = subscribeToALargeBook();
        for (int i = 0; i < 3; i++) {
            place(TAKER, Side.BUY, 100 + i, 1);
            gateway.settle();
        }
        assertThat(readers).allMatch(reader -> reader.messages == 0);

        gateway.releaseSnapshots();

        assertTrueBooks(readers);
        assertThat(readers).allMatch(reader -> reader.snapshots == 1 && reader.messages == 4);
    }

    @Test
    void shouldSendNoSnapshotWhoseSubscriptionEndsWhileItIsEncoded() {
        final List<BookReader> readers = subscribeToALargeBook();
        readers.forEach(reader -> reader.subscription.end());

        gateway.releaseSnapshots();

        assertThat(readers).allMatch(reader -> reader.messages == 0);
    }

    @Test
    void shouldStayExactIfTheViewIsReloadedWhileALargeSnapshotIsEncoded() {
        final List<BookReader> readers = subscribeToALargeBook();
        following.clear();
        place(TAKER, Side.BUY, 100, 1);
        SteppedGateway.load(machine, gateway.view);
        following.add(gateway);
        gateway.settle();

        gateway.releaseSnapshots();
        place(TAKER, Side.BUY, 101, 1);
        gateway.settle();

        assertTrueBooks(readers);
    }

    private List<BookReader> subscribeToALargeBook() {
        open(EncodingVersions.GROUPS);
        for (int level = 0; level <= SnapshotBuilder.MAX_SMALL + 10; level++) {
            place(MAKER, Side.SELL, 100 + level, 1);
        }
        gateway.settle();
        gateway.holdSnapshots();
        return subscribeToAll(gateway);
    }

    @Test
    void shouldLetASlowReaderFinishALongSnapshotAndStartAgainOnlyIfItFallsFarBehind() {
        open(EncodingVersions.GROUPS);
        for (int i = 0; i < 2 * OrderSnapshot.PAGE_ORDERS + 10; i++) {
            place(MAKER, i % 2 == 0 ? Side.BUY : Side.SELL, i % 2 == 0 ? 10 : 200, 1);
        }
        final BookReader quick = new BookReader(gateway.hub, Channel.LEVEL3_COMPLETE);
        final BookReader slow = new BookReader(gateway.hub, Channel.LEVEL3_COMPLETE);
        slow.room = 1;
        gateway.settle();
        placeAndCancel(10);
        final BookReader joining = new BookReader(gateway.hub, Channel.LEVEL3_COMPLETE);
        gateway.settle();
        assertThat(slow.messages).isEqualTo(1);
        assertThat(slow.firstMessage).isSameAs(quick.firstMessage).isSameAs(joining.firstMessage);
        resume(slow);
        assertThat(slow.events).hasSize(20).isEqualTo(quick.events).isEqualTo(joining.events);
        assertThat(slow.snapshots).isEqualTo(1);

        slow.room = 0;
        placeAndCancel(BacklogBudget.MAX_EVENTS / 8);
        place(MAKER, Side.BUY, 11, 1);
        resume(slow);
        assertThat(slow.snapshots).isEqualTo(2);
        assertThat(quick.snapshots).isEqualTo(1);
        assertThat(slow.entries()).isEqualTo(quick.entries()).isEqualTo(trueOrders());
    }

    @Test
    void shouldSendTheStateMachinesIdsForOrdersFromBeforeItKeptThem() {
        open(EncodingVersions.GROUPS - 1);
        place(MAKER, Side.SELL, 101, 1);
        place(MAKER, Side.BUY, 98, 1);
        gateway.settle();
        place(MAKER, Side.BUY, 99, 1);
        send(OPERATOR, TestCommands.setEncodingVersion(EncodingVersions.MIN_SERVED));
        final List<BookReader> readers = subscribeToAll(gateway);
        place(MAKER, Side.SELL, 101, 1);
        gateway.settle();

        assertThat(readers.get(2).entries()).extracting(BookEntry::id).containsExactly(1L, 2L, 3L, 4L);
        assertTrueBooks(readers);
    }

    @Test
    void shouldSendNothingOfTheReplayAfterAReloadAndThenThePresent() {
        open(EncodingVersions.GROUPS);
        final List<BookReader> readers = subscribeToAll(gateway);
        following.clear();
        place(MAKER, Side.SELL, 101, 5);
        gateway.hasCaughtUp = false;
        SteppedGateway.load(machine, gateway.view);
        following.add(gateway);
        place(TAKER, Side.BUY, 101, 1);
        gateway.settle();
        assertThat(readers).allMatch(reader -> reader.messages == 1);
        assertThat(gateway.hub.isStale(false)).isTrue();

        gateway.hasCaughtUp = true;
        gateway.settle();
        place(TAKER, Side.BUY, 101, 2);
        gateway.settle();
        assertTrueBooks(readers);
        assertThat(gateway.hub.market(1).latestTrades(5))
                .extracting(FeedMessage.Trade::quantity)
                .containsExactly(ONE, 2 * ONE);
    }

    @Test
    void shouldServeLevel3AgainAfterItsLastSubscriberHasLeft() {
        open(EncodingVersions.GROUPS);
        subscribeToAll(gateway).forEach(reader -> reader.subscription.end());
        place(MAKER, Side.SELL, 101, 5);
        gateway.settle();
        place(MAKER, Side.SELL, 102, 5);
        final List<BookReader> readers = subscribeToAll(gateway);
        place(MAKER, Side.SELL, 103, 5);
        gateway.settle();
        assertTrueBooks(readers);
    }

    private static List<BookReader> subscribeToAll(final SteppedGateway at) {
        final List<BookReader> readers = CHANNELS.stream()
                .map(channel -> new BookReader(at.hub, channel))
                .toList();
        at.settle();
        return readers;
    }

    private void resume(final BookReader reader) {
        reader.room = Integer.MAX_VALUE;
        reader.subscription.catchUp();
        gateway.settle();
    }

    /** Checks one reader for each of {@link #CHANNELS}. */
    private void assertTrueBooks(final List<BookReader> readers) {
        final List<BookEntry> orders = trueOrders();
        final Map<BookEntry, Long> sums = new LinkedHashMap<>();
        orders.forEach(
                order -> sums.merge(new BookEntry(order.side(), order.price(), 0, 0), order.quantity(), Long::sum));
        final List<BookEntry> levels = sums.keySet().stream()
                .map(level -> new BookEntry(level.side(), level.price(), 0, sums.get(level)))
                .toList();
        assertThat(readers.get(0).entries()).isEqualTo(best(levels, MarketHub.MAX_LEVELS));
        assertThat(readers.get(1).entries()).isEqualTo(best(orders, FeedLayout.MAX_ORDERS));
        assertThat(readers.get(2).entries()).isEqualTo(orders);
    }

    private static List<BookEntry> best(final List<BookEntry> entries, final int count) {
        return Stream.of(Side.BUY, Side.SELL)
                .flatMap(side ->
                        entries.stream().filter(entry -> entry.side() == side).limit(count))
                .toList();
    }

    private List<BookEntry> trueOrders() {
        final TrueOrders truth = new TrueOrders(1);
        SteppedGateway.load(machine, truth);
        return truth.orders();
    }

    private void open(final int encodingVersion) {
        machine = new ExchangeStateMachine(journal);
        send(OPERATOR, TestCommands.genesis(OPERATOR.publicKey(), 0, 0));
        send(OPERATOR, TestCommands.setEncodingVersion(encodingVersion));
        send(OPERATOR, TestCommands.setPrincipal(GATEWAY.publicKey(), Role.GATEWAY, true));
        send(OPERATOR, TestCommands.createAsset(1, "DEC"));
        send(OPERATOR, TestCommands.createAsset(2, "USD"));
        send(OPERATOR, TestCommands.createInstrument(1, "DEC/USD", 1, 2, ONE, ONE, 1_000_000 * ONE));
        for (final long account : new long[] {MAKER, TAKER}) {
            send(OPERATOR, TestCommands.createAccount(account));
            send(OPERATOR, TestCommands.deposit(account, 1, 1_000_000 * ONE));
            send(OPERATOR, TestCommands.deposit(account, 2, 100_000_000 * ONE));
        }
    }

    private void placeAndCancel(final int orders) {
        for (int i = 0; i < orders; i++) {
            final long orderId = place(TAKER, Side.BUY, 50, 1);
            gateway.settle();
            send(GATEWAY, TestCommands.cancelOrder(TAKER, orderId));
            gateway.settle();
        }
    }

    private long place(final long account, final Side side, final long price, final long quantity) {
        return send(GATEWAY, TestCommands.limitOrder(account, 1, side, price * ONE, quantity * ONE))
                .orderId();
    }

    private CommandOutcomeDecoder send(final Ed25519Key key, final TestCommands.Command command) {
        timeNs = Math.max(timeNs + 1, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        machine.onCommand(
                timeNs,
                PrincipalKey.fromBytes(key.publicKey()),
                command.buffer(),
                0,
                command.buffer().capacity());
        final CommandOutcomeDecoder outcome =
                new CommandOutcomeDecoder().wrapAndApplyHeader(machine.response(), 0, new MessageHeaderDecoder());
        assertThat(outcome.rejectReason()).isEqualTo(RejectReason.NONE);
        return outcome;
    }
}
