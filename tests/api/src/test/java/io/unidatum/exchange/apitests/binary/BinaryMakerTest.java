package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.binary.RawMaker.NO_EVENTS;
import static io.unidatum.exchange.apitests.binary.RawMaker.all;
import static io.unidatum.exchange.apitests.binary.RawMaker.command;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.cancel;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient.Message;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.BatchEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.QuoteResult;
import io.unidatum.exchange.sbe.order.QuoteResultsDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.AssetDefinitionDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.DeadManUpdateDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a market maker needs nothing but the binary port. Each test has accounts and prices of its own. */
class BinaryMakerTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(65);

    private static final int DEC_USD = 651;
    private static final int BTC_USD = 652;
    private static final int ETH_USD = 653;
    private static final int DEC_BTC = 654;
    private static final long STRANGER = 65013;
    private static final int RELEASED_VERSION = 2;

    @Test
    void shouldDefineAssetsAndMarketsAndReportAChangeOfStatus() throws IOException {
        try (RawMaker maker = session(65001, NO_EVENTS)) {
            final List<Message> result = maker.referenceData(BooleanType.TRUE);

            assertThat(all(result, AssetDefinitionDecoder::new))
                    .extracting(AssetDefinitionDecoder::assetId, AssetDefinitionDecoder::name)
                    .contains(tuple(651, "DEC65"), tuple(653, "BTC65"));
            assertThat(all(result, MarketDefinitionDecoder::new))
                    .filteredOn(market -> market.instrumentId() == DEC_BTC)
                    .extracting(
                            MarketDefinitionDecoder::symbol,
                            MarketDefinitionDecoder::baseAssetId,
                            MarketDefinitionDecoder::quoteAssetId,
                            MarketDefinitionDecoder::tickSize,
                            MarketDefinitionDecoder::lotSize,
                            MarketDefinitionDecoder::minNotional,
                            MarketDefinitionDecoder::status)
                    .containsExactly(tuple(
                            "DEC65/BTC65", 651, 653, 100L, ONE, ProtocolLimits.MIN_NOTIONAL, InstrumentStatus.OPEN));

            SANDBOX.exchange().operate(0, command -> command.setInstrumentStatus()
                    .instrumentId(DEC_BTC)
                    .status(InstrumentStatus.HALTED)
                    .reason("test"));

            assertThat(maker.next(new AssetDefinitionDecoder()).name()).isEqualTo("DEC65");
            assertThat(maker.next(new AssetDefinitionDecoder()).name()).isEqualTo("BTC65");
            assertThat(maker.next(new MarketDefinitionDecoder()).status()).isEqualTo(InstrumentStatus.HALTED);
        }
    }

    @Test
    void shouldLookUpOwnOrdersAndBalances() throws IOException {
        try (RawMaker maker = session(65002, NO_EVENTS);
                RawMaker stranger = session(STRANGER, NO_EVENTS)) {
            final long open =
                    maker.accept(order(DEC_USD, Side.SELL, 900 * ONE, "open")).orderId();
            final long closed =
                    maker.accept(order(DEC_USD, Side.SELL, 901 * ONE, "closed")).orderId();
            maker.accept(cancel(closed));

            assertThat(states(maker.orders(open, ""))).containsExactly(tuple(open, OrderStatus.NEW));
            assertThat(states(maker.orders(0, "closed"))).containsExactly(tuple(closed, OrderStatus.CANCELLED));
            assertThat(states(maker.orders(0, ""))).containsExactly(tuple(open, OrderStatus.NEW));
            assertThat(maker.orders(0, "never")).isEmpty();
            assertThat(stranger.orders(open, "")).isEmpty();
            assertThat(all(maker.balances(), BalanceUpdateDecoder::new))
                    .extracting(
                            BalanceUpdateDecoder::assetId, BalanceUpdateDecoder::available, BalanceUpdateDecoder::held)
                    .contains(tuple(651, 9_999 * ONE, ONE))
                    .hasSize(4);
        }
    }

    @Test
    void shouldRefuseTheQueryOfAKeyThatMayOnlyTrade() throws IOException {
        final long key = 65_000_003;
        SANDBOX.exchange().operate(65003, command -> command.setApiKey()
                .apiKeyId(key)
                .generation(1)
                .enabled(BooleanType.TRUE)
                .permissions()
                .trade(true));
        final UnsafeBuffer query = RawMaker.whole(RawMaker.balanceQuery());
        try (RawBinaryClient client =
                new RawBinaryClient(SANDBOX.sharedGateway().binaryPort())) {
            final byte[] secret = new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1);
            client.write(client.logon(key, secret, 0)).next();

            assertThat(client.write(RawBinaryClient.framed(query, query.capacity()))
                            .reject())
                    .isEqualTo(RejectCode.READ_NOT_PERMITTED);
        }
    }

    @Test
    void shouldStateTheFullTermsInAnOrdersFirstUpdate() throws IOException {
        final long expiry = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.HOURS.toNanos(1);
        try (RawMaker maker = session(65004, NO_EVENTS);
                RawMaker listener = session(65004, 0)) {
            listener.events();

            final long first = maker.accept(command(command -> command.newOco()
                            .instrumentId(DEC_USD)
                            .side(Side.SELL)
                            .timeInForce(TimeInForce.GTD)
                            .expireTime(expiry)
                            .quantity(ONE)
                            .limitPrice(800 * ONE)
                            .stopPrice(3 * ONE)
                            .stopLimitPrice(2 * ONE)))
                    .orderId();

            assertThat(all(listener.events(), OrderUpdateDecoder::new))
                    .extracting(
                            OrderUpdateDecoder::orderId,
                            OrderUpdateDecoder::stopPrice,
                            OrderUpdateDecoder::waitingForTrigger,
                            OrderUpdateDecoder::expireTime,
                            OrderUpdateDecoder::linkedOrderId,
                            OrderUpdateDecoder::listId,
                            OrderUpdateDecoder::listType)
                    .containsOnly(
                            tuple(first, 0L, BooleanType.FALSE, expiry, first + 1, first, ListType.OCO),
                            tuple(first + 1, 3 * ONE, BooleanType.TRUE, expiry, first, first, ListType.OCO));
        }
    }

    @Test
    void shouldNameEachSliceOfAnIcebergByItsPublicIdAlsoInAReplay() throws IOException {
        try (RawMaker maker = session(65005, NO_EVENTS);
                RawMaker listener = session(65005, 0);
                RawMaker stranger = session(STRANGER, NO_EVENTS)) {
            listener.events();

            final CommandOutcomeDecoder outcome = maker.accept(command(command -> command.newOrder()
                    .instrumentId(BTC_USD)
                    .side(Side.SELL)
                    .orderType(OrderType.LIMIT)
                    .timeInForce(TimeInForce.GTC)
                    .price(50 * ONE)
                    .quantity(2 * ONE)
                    .displayQuantity(ONE)));
            final List<OrderUpdateDecoder> placed = all(listener.events(), OrderUpdateDecoder::new);
            stranger.accept(order(BTC_USD, Side.BUY, 50 * ONE, ""));
            final List<Message> traded = listener.events();

            assertThat(placed).extracting(OrderUpdateDecoder::displayQuantity).containsExactly(ONE);
            final long firstSlice = placed.get(0).publicId();
            assertThat(firstSlice).isPositive();
            assertThat(all(traded, FillDecoder::new))
                    .extracting(FillDecoder::publicId)
                    .containsExactly(firstSlice);
            final List<OrderUpdateDecoder> updates = all(traded, OrderUpdateDecoder::new);
            assertThat(updates.get(updates.size() - 1).publicId()).isGreaterThan(firstSlice);
            try (RawMaker late = session(65005, outcome.firstSequence() - 1)) {
                assertThat(all(late.events(), OrderUpdateDecoder::new).get(0))
                        .hasToString(placed.get(0).toString());
            }
            maker.accept(cancel(outcome.orderId()));
        }
    }

    @Test
    @Slow
    void shouldReportTheDeadManTimerOnlyToClientsThatKnowItsMessage() throws IOException {
        final long timeoutNs = TimeUnit.SECONDS.toNanos(1);
        try (RawMaker maker = session(65006, NO_EVENTS);
                RawMaker listener = session(65006, 0);
                RawMaker released = new RawMaker(SANDBOX.sharedGateway(), 65006, 0, RELEASED_VERSION)) {
            listener.events();
            released.events();

            maker.accept(order(DEC_USD, Side.SELL, 700 * ONE, ""));
            maker.accept(command(command -> command.setDeadManTimer().timeoutNs(60 * timeoutNs)));
            maker.accept(command(command -> command.setDeadManTimer().timeoutNs(0)));
            maker.accept(command(command -> command.setDeadManTimer().timeoutNs(timeoutNs)));

            assertThat(all(untilCancelled(listener), DeadManUpdateDecoder::new))
                    .extracting(DeadManUpdateDecoder::timeoutNs, DeadManUpdateDecoder::fired)
                    .containsExactly(
                            tuple(60 * timeoutNs, BooleanType.FALSE),
                            tuple(0L, BooleanType.FALSE),
                            tuple(timeoutNs, BooleanType.FALSE),
                            tuple(0L, BooleanType.TRUE));
            assertThat(all(untilCancelled(released), DeadManUpdateDecoder::new)).isEmpty();
        }
    }

    @Test
    void shouldReportEachLevelOfTheMassQuotesInABatch() throws IOException {
        try (RawMaker maker = session(65007, NO_EVENTS);
                RawMaker stranger = session(STRANGER, NO_EVENTS)) {
            maker.accept(bids(ETH_USD, 10));
            final long kept =
                    levels(maker.next(new QuoteResultsDecoder())).get(0).orderId();
            stranger.accept(order(ETH_USD, Side.SELL, 12 * ONE, ""));

            maker.send(batch(bids(ETH_USD, 12, 11, 10), bids(BTC_USD, 5)));

            final List<Message> responses =
                    Stream.generate(maker::next).limit(4).toList();
            assertThat(all(responses, CommandOutcomeDecoder::new))
                    .extracting(CommandOutcomeDecoder::rejectReason)
                    .containsExactly(RejectReason.NONE, RejectReason.NONE);
            final List<OrderUpdateDecoder> open = all(maker.orders(0, ""), OrderUpdateDecoder::new);
            assertThat(open).extracting(OrderUpdateDecoder::price).containsExactly(10 * ONE, 11 * ONE, 5 * ONE);
            assertThat(all(responses, QuoteResultsDecoder::new))
                    .extracting(QuoteResultsDecoder::instrumentId, BinaryMakerTest::levels)
                    .containsExactlyInAnyOrder(
                            tuple(
                                    (long) ETH_USD,
                                    List.of(
                                            new Level(QuoteResult.SKIPPED, 0),
                                            new Level(
                                                    QuoteResult.PLACED,
                                                    open.get(1).orderId()),
                                            new Level(QuoteResult.KEPT, kept))),
                            tuple(
                                    (long) BTC_USD,
                                    List.of(new Level(
                                            QuoteResult.PLACED, open.get(2).orderId()))));
        }
    }

    private record Level(QuoteResult result, long orderId) {}

    private static RawMaker session(final long account, final long eventsAfter) throws IOException {
        return new RawMaker(SANDBOX.sharedGateway(), account, eventsAfter);
    }

    private static List<Tuple> states(final List<Message> result) {
        return all(result, OrderUpdateDecoder::new).stream()
                .map(order -> tuple(order.orderId(), order.status()))
                .toList();
    }

    private static List<Message> untilCancelled(final RawMaker listener) {
        final List<Message> events = new ArrayList<>();
        while (all(events, OrderUpdateDecoder::new).stream()
                .noneMatch(order -> order.cancelReason() == CancelReason.DEAD_MAN)) {
            events.addAll(listener.events());
        }
        return events;
    }

    private static List<Level> levels(final QuoteResultsDecoder results) {
        final List<Level> levels = new ArrayList<>();
        results.sbeRewind().levels().forEach(level -> levels.add(new Level(level.result(), level.orderId())));
        return levels;
    }

    private static UnsafeBuffer bids(final int instrumentId, final long... prices) {
        return command(command -> {
            final MassQuoteEncoder quote = command.massQuote().instrumentId(instrumentId);
            quote.flags().skipCrossing(true);
            final MassQuoteEncoder.QuotesEncoder levels = quote.quotesCount(prices.length);
            for (final long price : prices) {
                levels.next().side(Side.BUY).price(price * ONE).quantity(ONE);
            }
        });
    }

    private static UnsafeBuffer batch(final UnsafeBuffer... commands) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final BatchEncoder batch = new BatchEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .count(commands.length);
        int length = batch.limit();
        for (final UnsafeBuffer command : commands) {
            buffer.putBytes(length, command, 0, command.capacity());
            length += command.capacity();
        }
        return new UnsafeBuffer(buffer, 0, length);
    }
}
