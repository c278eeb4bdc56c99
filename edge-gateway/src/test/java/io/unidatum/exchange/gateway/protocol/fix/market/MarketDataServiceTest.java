package io.unidatum.exchange.gateway.protocol.fix.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.TestHubs;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.protocol.fix.session.RecordedClient;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quickfix.DataDictionary;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;
import quickfix.field.MsgType;

/** Compares the books, best prices and trades that a FIX client receives with a reference book. */
class MarketDataServiceTest {
    private static final long ONE = 100_000_000L;
    private static final InstrumentInfo DEC_USD = decUsd(InstrumentStatus.OPEN);

    private final Queue<Runnable> loop = new ConcurrentLinkedQueue<>();
    private final MarketHub hub = TestHubs.withoutOrders();
    private final InstrumentDirectory instruments = new InstrumentDirectory();
    private final RecordedClient client =
            new RecordedClient(FixPurpose.MARKET_DATA, Caller.ofTestAccount(1001), new Message(), 0);
    private final TreeMap<Long, Long> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<Long, Long> asks = new TreeMap<>();
    private MarketDataService service;
    private long sequence;

    @BeforeEach
    void start() {
        instruments.replace(List.of(DEC_USD));
        service = new MarketDataService(instruments, hub, loop::add, 3);
    }

    @Test
    void shouldKeepBooksOfEachDepthExact() throws Exception {
        final Random random = new Random(44);
        for (int i = 0; i < 200; i++) {
            change(random);
        }
        feed(List.of(snapshot()));
        final Map<String, Book> books = Map.of("best", new Book(1), "five", new Book(5), "all", new Book(1_000));
        for (final Map.Entry<String, Book> book : books.entrySet()) {
            ask(request(book.getKey(), '1', book.getValue().depth, "01", "DECUSD"));
        }
        for (int i = 0; i < 2_000; i++) {
            client.hasRoom = random.nextInt(20) > 0;
            final List<FeedMessage> batch = new ArrayList<>();
            for (int n = random.nextInt(3); n >= 0; n--) {
                batch.add(change(random));
            }
            feed(batch);
            if (client.hasRoom) {
                take(books);
                books.values().forEach(book -> book.expect(bids, asks));
            }
        }
        assertThat(books.get("five").snapshots)
                .as("one, and one for each pause")
                .isBetween(20, 200);
    }

    @Test
    void shouldSendEachTradeOnceEvenToASlowReader() throws Exception {
        feed(List.of(snapshot(), trade(1)));
        ask(request("trades", '1', 0, "2", "DEC/USD"));
        feed(List.of(trade(2), trade(3)));
        client.hasRoom = false;
        feed(List.of(trade(4)));
        feed(List.of(trade(5)));
        client.hasRoom = true;
        feed(List.of(trade(6)));

        assertThat(toldTrades()).containsExactly("2", "3", "4", "5", "6");
        assertThat(client.received.getFirst().getGroups(268).get(0).getString(2446))
                .isEqualTo("1");
    }

    @Test
    void shouldNotSendStoredTradesAsNewOnes() throws Exception {
        feed(List.of(snapshot()));
        ask(request("trades", '1', 0, "2", "DEC/USD"));
        hub.addPastTrades(DEC_USD, List.of(trade(2), trade(1)));
        feed(List.of(trade(3)));
        feed(List.of(trade(4)));
        assertThat(toldTrades()).containsExactly("3", "4");
    }

    private List<String> toldTrades() throws FieldNotFound {
        final List<String> told = new ArrayList<>();
        for (final Message message : client.received) {
            for (final Group entry : message.getGroups(268)) {
                told.add(entry.getString(1003));
            }
        }
        return told;
    }

    @Test
    void shouldSendOneSnapshotOnRequestAndNothingAfterUnsubscribing() throws Exception {
        change(new Random(1));
        feed(List.of(snapshot(), trade(1)));
        ask(request("once", '0', 0, "012", "DECUSD"));
        assertThat(client.received.poll().getGroups(268)).hasSize(bids.size() + asks.size() + 1);

        ask(request("a", '1', 0, "01", "DECUSD"));
        ask(request("a", '2', 0, "", ""));
        client.received.clear();
        feed(List.of(change(new Random(2))));
        assertThat(client.received).isEmpty();

        ask(request("b", '1', 0, "01", "DECUSD"));
        service.onLogout(client);
        turn();
        client.received.clear();
        feed(List.of(change(new Random(3))));
        assertThat(client.received).isEmpty();
    }

    @Test
    void shouldExplainARejectedRequest() throws Exception {
        feed(List.of(snapshot()));
        assertThat(rejected(request("x", '1', 0, "01", "NOTHING"))).startsWith("0|Symbol (55)");
        assertThat(rejected(request("x", '1', 5_001, "01", "DECUSD"))).startsWith("5|MarketDepth (264)");
        assertThat(rejected(request("x", '2', 0, "", ""))).startsWith("4|MDReqID (262)");
        assertThat(rejected(request("x", '1', 0, "", "DECUSD"))).startsWith("8|NoMDEntryTypes (267)");
        for (final String id : List.of("1", "2", "3")) {
            ask(request(id, '1', 0, "01", "DECUSD"));
        }
        client.received.clear();
        assertThat(rejected(request("1", '1', 0, "01", "DECUSD"))).startsWith("1|MDReqID (262)");
        assertThat(rejected(request("4", '1', 0, "01", "DECUSD"))).startsWith("2|a session may follow 3 symbols");
    }

    @Test
    void shouldListSymbols() throws Exception {
        final Message request = message(MsgType.SECURITY_LIST_REQUEST);
        request.setString(320, "all");
        request.setInt(559, 4);
        ask(request);
        final Group symbol = client.received.poll().getGroups(146).get(0);
        assertThat(symbol.getString(55) + " " + symbol.getString(15)).isEqualTo("DECUSD USD");
        assertThat(symbol.getString(969) + " " + symbol.getString(25039)).isEqualTo("0.01 0.1");

        request.setInt(559, 0);
        request.setString(55, "XYZ");
        assertThatThrownBy(() -> ask(request)).isInstanceOf(IncorrectTagValue.class);
        assertThatThrownBy(() -> ask(message(MsgType.ORDER_SINGLE))).isInstanceOf(UnsupportedMessageType.class);
    }

    @Test
    void shouldTellThatAMarketRefusesOrders() throws Exception {
        final Message request = message(MsgType.SECURITY_STATUS_REQUEST);
        request.setString(324, "now");
        request.setString(55, "DECUSD");
        request.setChar(263, '0');
        ask(request);
        instruments.replace(List.of(decUsd(InstrumentStatus.CANCEL_ONLY)));
        ask(request);

        assertThat(client.received.poll().getInt(326)).isEqualTo(17);
        final Message status = client.received.poll();
        assertThat(status.getString(324) + " " + status.getInt(326) + " " + status.getString(58))
                .isEqualTo("now 18 cancel_only");
        final DataDictionary dictionary = new DataDictionary("fix/market-data.xml");
        dictionary.validate(request, true);
        request.setChar(263, '1');
        assertThatThrownBy(() -> ask(request)).isInstanceOf(IncorrectTagValue.class);
    }

    private String rejected(final Message request) throws Exception {
        ask(request);
        final Message reject = client.received.poll();
        assertThat(reject.getHeader().getString(MsgType.FIELD)).isEqualTo(MsgType.MARKET_DATA_REQUEST_REJECT);
        assertThat(reject.getString(262)).isEqualTo(request.getString(262));
        return reject.getString(281) + "|" + reject.getString(58);
    }

    private void ask(final Message message) throws Exception {
        service.onMessage(client, message);
        turn();
    }

    private void feed(final List<FeedMessage> messages) {
        hub.onMessages(messages);
        turn();
    }

    private void turn() {
        while (!loop.isEmpty()) {
            loop.poll().run();
        }
    }

    private void take(final Map<String, Book> books) throws FieldNotFound {
        while (!client.received.isEmpty()) {
            final Message message = client.received.poll();
            books.get(message.getString(262)).take(message);
        }
    }

    private static InstrumentInfo decUsd(final InstrumentStatus status) {
        return TestInstruments.listed(1, "DEC/USD", 1, 2, "DEC", "USD", ONE / 100, ONE / 10, 1_000 * ONE, 1, status, 0);
    }

    private static Message message(final String type) {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, type);
        return message;
    }

    private static Message request(
            final String id, final char type, final int depth, final String entryTypes, final String symbol) {
        final Message message = message(MsgType.MARKET_DATA_REQUEST);
        message.setString(262, id);
        message.setChar(263, type);
        message.setInt(264, depth);
        for (final char entryType : entryTypes.toCharArray()) {
            final Group group = new Group(267, 269);
            group.setChar(269, entryType);
            message.addGroup(group);
        }
        if (!symbol.isEmpty()) {
            final Group group = new Group(146, 55);
            group.setString(55, symbol);
            message.addGroup(group);
        }
        return message;
    }

    private FeedMessage change(final Random random) {
        final boolean buy = random.nextBoolean();
        final long price = (buy ? 1_000 - random.nextInt(40) : 1_001 + random.nextInt(40)) * ONE;
        final long quantity = random.nextInt(3) * ONE;
        final TreeMap<Long, Long> side = buy ? bids : asks;
        if (quantity == 0) {
            side.remove(price);
        } else {
            side.put(price, quantity);
        }
        sequence++;
        final FeedMessage.Levels changed = levels(Map.of(price, quantity));
        final FeedMessage.Levels none = levels(Map.of());
        return new FeedMessage.Update(
                1, sequence, sequence, InstrumentStatus.OPEN, buy ? changed : none, buy ? none : changed);
    }

    private FeedMessage snapshot() {
        return new FeedMessage.Book(1, sequence, sequence, InstrumentStatus.OPEN, levels(bids), levels(asks));
    }

    private static FeedMessage.Trade trade(final long id) {
        return new FeedMessage.Trade(1, id, id, ONE, ONE, Side.BUY, id);
    }

    private static FeedMessage.Levels levels(final Map<Long, Long> side) {
        return new FeedMessage.Levels(
                side.keySet().stream().mapToLong(Long::longValue).toArray(),
                side.values().stream().mapToLong(Long::longValue).toArray());
    }

    /** A client's local copy of the market data. */
    private static final class Book {
        private final int depth;
        private final Map<Double, Double> bids = new TreeMap<>();
        private final Map<Double, Double> asks = new TreeMap<>();
        private int snapshots;
        private long sequence;

        private Book(final int depth) {
            this.depth = depth;
        }

        private void take(final Message message) throws FieldNotFound {
            final boolean isSnapshot =
                    message.getHeader().getString(MsgType.FIELD).equals("W");
            if (isSnapshot) {
                snapshots++;
                bids.clear();
                asks.clear();
                sequence = Long.parseLong(message.getString(25044));
            } else {
                final Group first = message.getGroups(268).get(0);
                assertThat(Long.parseLong(first.getString(25043))).isEqualTo(sequence + 1);
                sequence = Long.parseLong(first.getString(25044));
            }
            for (final Group entry : message.getGroups(268)) {
                final Map<Double, Double> side = entry.getChar(269) == '0' ? bids : asks;
                final char action = isSnapshot ? '0' : entry.getChar(279);
                final double price = entry.getDouble(270);
                if (action == '2') {
                    assertThat(side.remove(price)).isNotNull();
                    continue;
                }
                if (action == '1' && depth == 1) {
                    side.clear();
                }
                final Double before = side.put(price, entry.getDouble(271));
                assertThat(before == null).isEqualTo(action == '0' || depth == 1);
            }
        }

        private void expect(final Map<Long, Long> trueBids, final Map<Long, Long> trueAsks) {
            assertThat(bids).isEqualTo(top(trueBids));
            assertThat(asks).isEqualTo(top(trueAsks));
        }

        private Map<Double, Double> top(final Map<Long, Long> side) {
            final Map<Double, Double> top = new TreeMap<>();
            side.entrySet().stream()
                    .limit(depth)
                    .forEach(level -> top.put((double) level.getKey() / ONE, (double) level.getValue() / ONE));
            return top;
        }
    }
}
