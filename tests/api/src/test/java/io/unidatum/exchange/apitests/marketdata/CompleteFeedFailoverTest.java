package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.client.binary.MarketDataClient;
import io.unidatum.exchange.client.binary.MarketDataListener;
import io.unidatum.exchange.client.binary.PublicBook;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.journal.StateImage;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.market.BookEntry;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.OrderEventKind;
import io.unidatum.exchange.sbe.publicdata.OrderEventsDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Rebuilds a book from the complete level 3 feed while traders keep trading and the cluster loses its leader. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("try")
class CompleteFeedFailoverTest {
    private static final String SYMBOL = "DEC/USD";
    private static final int TRADERS = 3;
    private static final int ORDERS_PER_PHASE = 150;

    private final AtomicInteger accepted = new AtomicInteger();
    private volatile boolean isTrading = true;

    @Test
    void shouldEndWithTheStateMachinesBookAtEveryGateway() {
        final Reader steady = new Reader();
        final Reader late = new Reader();
        try (Exchange exchange = Exchange.launch(3)) {
            final ExchangeTestCluster cluster = exchange.cluster();
            final EdgeGateway gateway = exchange.gateway(ctx -> ctx.binary.port = 0);
            exchange.stopPublisher();
            try (MarketDataClient first = steady.launch(gateway)) {
                await().until(() -> steady.snapshots.get() > 0);
                final List<CompletableFuture<Void>> traders = IntStream.range(0, TRADERS)
                        .mapToObj(index -> CompletableFuture.runAsync(
                                () -> trade(gateway, index), task -> new Thread(task).start()))
                        .toList();
                try {
                    awaitOrders();
                    cluster.takeSnapshot();
                    cluster.abort(cluster.awaitLeader());
                    cluster.awaitLeader();
                    awaitOrders();
                } finally {
                    isTrading = false;
                }
                traders.forEach(CompletableFuture::join);

                // The second gateway starts from the snapshot, and so has not seen the older orders join the book.
                final EdgeGateway restarted = exchange.startGateway(ctx -> ctx.binary.port = 0);
                await().until(restarted.readModel()::hasCaughtUp);
                try (MarketDataClient second = late.launch(restarted)) {
                    final List<BookEntry> orders = trueOrders(cluster);
                    assertThat(orders).hasSizeGreaterThan(10);
                    await().untilAsserted(() ->
                            assertThat(steady.orders).isEqualTo(late.orders).isEqualTo(orders));
                }
            }
        }
        assertThat(steady.faults).as("gaps and wrong checksums").isEmpty();
        assertThat(steady.trades.get()).isPositive();
    }

    /** Returns the book as a new snapshot lists it: bids and then asks, in matching priority. */
    private static List<BookEntry> trueOrders(final ExchangeTestCluster cluster) {
        cluster.takeSnapshot();
        final OrderStateDecoder order = new OrderStateDecoder();
        final List<BookEntry> orders = new ArrayList<>();
        final SnapshotMessageHandler handler = (templateId, buffer, offset, blockLength, version) -> {
            if (templateId == OrderStateDecoder.TEMPLATE_ID) {
                order.wrap(buffer, offset, blockLength, version);
                if (order.instrumentId() == ExchangeTestCluster.DEC_USD && order.place() == OrderPlace.BOOK) {
                    orders.add(new BookEntry(order.side(), order.price(), order.publicId(), order.visible()));
                }
            }
        };
        final JournalAccess journal =
                new JournalAccess(cluster.members(), cluster.clientAeronDirectoryName(), "127.0.0.1");
        assertThat(StateImage.load(journal, handler)).isPresent();
        return orders;
    }

    private void awaitOrders() {
        final int target = accepted.get() + ORDERS_PER_PHASE;
        await().until(() -> accepted.get() >= target);
    }

    /** Places, amends and cancels orders, some of them icebergs. A request may fail during the election. */
    private void trade(final EdgeGateway gateway, final int index) {
        final RestClient rest = new RestClient(gateway.restPort()).as(ExchangeTestCluster.FIRST_ACCOUNT + index);
        final Random random = new Random(index);
        while (isTrading) {
            final boolean isBuy = random.nextBoolean();
            final RestClient.Response placed = rest.post(
                    "/api/v1/orders",
                    "{\"symbol\":\"DEC/USD\",\"type\":\"limit\",\"side\":\"%s\",\"quantity\":0.5,\"price\":%d%s}"
                            .formatted(
                                    isBuy ? "buy" : "sell",
                                    (isBuy ? 94 : 99) + random.nextInt(8),
                                    random.nextBoolean() ? ",\"display_quantity\":0.2" : ""));
            if (placed.status() == 201) {
                accepted.incrementAndGet();
                final String path = "/api/v1/orders/" + placed.text("order_id");
                final int next = random.nextInt(6);
                if (next == 0) {
                    rest.delete(path);
                } else if (next < 3) {
                    rest.put(path, next == 1 ? "{\"quantity\":0.3}" : "{\"price\":100}");
                }
            }
        }
    }

    private static final class Reader implements MarketDataListener {
        private final List<String> faults = new CopyOnWriteArrayList<>();
        private final AtomicInteger snapshots = new AtomicInteger();
        private final AtomicInteger trades = new AtomicInteger();
        private volatile List<BookEntry> orders = List.of();

        MarketDataClient launch(final EdgeGateway gateway) {
            return MarketDataClient.launch(
                    List.of(new GatewayAddress("127.0.0.1", gateway.binaryPort())),
                    null,
                    List.of(new MarketDataClient.Topic(DataChannel.LEVEL3_COMPLETE, SYMBOL)),
                    this);
        }

        @Override
        public void onOrderEvents(final OrderEventsDecoder message) {
            snapshots.addAndGet(message.snapshot() == BooleanType.TRUE ? 1 : 0);
            for (final OrderEventsDecoder.EventsDecoder event : message.events()) {
                trades.addAndGet(event.kind() == OrderEventKind.TRADE ? 1 : 0);
            }
        }

        @Override
        public void onBook(final PublicBook book) {
            orders = Stream.concat(
                            book.bids().stream()
                                    .map(each -> new BookEntry(Side.BUY, each.price(), each.id(), each.quantity())),
                            book.asks().stream()
                                    .map(each -> new BookEntry(Side.SELL, each.price(), each.id(), each.quantity())))
                    .toList();
        }

        @Override
        public void onDisconnected(final GatewayAddress gateway, final String reason) {
            // The client also reconnects if a slow election makes the gateway report stale data.
            if (reason.contains("checksum")) {
                faults.add(reason);
            }
        }
    }
}
