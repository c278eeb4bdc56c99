package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.binary.RawMaker.NO_EVENTS;
import static io.unidatum.exchange.apitests.binary.RawMaker.all;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.unidatum.exchange.apitests.fixtures.RawBinaryClient.Message;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.ExchangeViewListener;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.session.EventsStartDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the resume of a maker that was away while another account's events have filled the replay window. */
@Slow
class BinaryResumeTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(64);

    private static final int DEC_USD = 641;
    private static final int BTC_USD = 642;
    private static final int ETH_USD = 643;
    private static final long MAKER = 64001;
    private static final long UNFILLED_MAKER = 64002;
    private static final long STRANGER = 64003;
    private static final long RELOADED_MAKER = 64004;
    private static final int WINDOW_BYTES = 64 * 1024;

    private static EdgeGateway withLedger;
    private static EdgeGateway withoutLedger;
    private static long sequence;
    private static List<FillDecoder> liveFills;

    @BeforeAll
    static void missTwoFills() throws IOException {
        withLedger = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.binary.port = 0;
            ctx.binary.replayBytes = WINDOW_BYTES;
        });
        withoutLedger = SANDBOX.gateway(ctx -> {
            ctx.binary.port = 0;
            ctx.binary.replayBytes = WINDOW_BYTES;
        });
        try (RawMaker maker = new RawMaker(withLedger, MAKER, NO_EVENTS);
                RawMaker stranger = new RawMaker(withLedger, STRANGER, NO_EVENTS)) {
            maker.accept(order(BTC_USD, Side.BUY, 12 * ONE, "seen"));
            maker.accept(order(BTC_USD, Side.BUY, 11 * ONE, "first"));
            maker.accept(order(BTC_USD, Side.BUY, 10 * ONE, "second"));
            maker.accept(order(BTC_USD, Side.BUY, 9 * ONE, "open"));
            sequence = stranger.accept(order(BTC_USD, Side.SELL, 12 * ONE, "")).lastSequence();
            try (RawMaker listener = new RawMaker(withLedger, MAKER, sequence)) {
                listener.events();
                stranger.accept(order(BTC_USD, Side.SELL, 11 * ONE, ""));
                stranger.accept(order(BTC_USD, Side.SELL, 10 * ONE, ""));
                liveFills = List.of(
                        all(listener.events(), FillDecoder::new).get(0),
                        all(listener.events(), FillDecoder::new).get(0));
            }
            for (int round = 1; round <= 4; round++) {
                requote(stranger, round * ONE);
            }
        }
        SANDBOX.awaitSeen();
    }

    @Test
    void shouldDeliverTheMissedFillsFromTheLedgerBeforeTheSnapshot() throws IOException {
        try (RawMaker maker = new RawMaker(withLedger, MAKER, sequence)) {
            final List<Message> events = maker.events();

            assertThat(all(events, EventsStartDecoder::new))
                    .extracting(EventsStartDecoder::kind, EventsStartDecoder::fillsMissingAfter)
                    .containsExactly(tuple(StreamKind.RESUMED, 0L), tuple(StreamKind.SNAPSHOT, 0L));
            assertThat(all(events.subList(0, 5), FillDecoder::new))
                    .extracting(BinaryResumeTest::asStored)
                    .containsExactly(asStored(liveFills.get(0)), asStored(liveFills.get(1)));
            assertThat(all(events, OrderUpdateDecoder::new))
                    .extracting(OrderUpdateDecoder::clientOrderId, OrderUpdateDecoder::status)
                    .containsExactly(
                            tuple("first", OrderStatus.FILLED),
                            tuple("second", OrderStatus.FILLED),
                            tuple("open", OrderStatus.NEW));
        }
    }

    @Test
    void shouldReportMissingFillsIfTheLedgerCannotBeRead() throws IOException {
        try (RawMaker maker = new RawMaker(withoutLedger, MAKER, sequence)) {
            assertThat(all(maker.events(), EventsStartDecoder::new))
                    .extracting(EventsStartDecoder::kind, EventsStartDecoder::fillsMissingAfter)
                    .containsExactly(tuple(StreamKind.SNAPSHOT, sequence));
        }
    }

    @Test
    void shouldNotNeedTheLedgerForAnAccountWithoutFills() throws IOException {
        try (RawMaker maker = new RawMaker(withoutLedger, UNFILLED_MAKER, sequence)) {
            assertThat(all(maker.events(), EventsStartDecoder::new))
                    .extracting(EventsStartDecoder::kind, EventsStartDecoder::fillsMissingAfter)
                    .containsExactly(tuple(StreamKind.SNAPSHOT, 0L));
        }
    }

    @Test
    void shouldDeliverTheFillThatAReloadOfTheViewHasSkipped() throws IOException {
        try (RawMaker maker = new RawMaker(withLedger, RELOADED_MAKER, NO_EVENTS);
                RawMaker stranger = new RawMaker(withLedger, STRANGER, NO_EVENTS)) {
            maker.accept(order(ETH_USD, Side.BUY, 10 * ONE, "skipped"));
            try (RawMaker listener = new RawMaker(withLedger, RELOADED_MAKER, 0)) {
                listener.events();

                onView(0, view -> view.listener(new ExchangeViewListener() {}));
                final long filled =
                        stranger.accept(order(ETH_USD, Side.SELL, 10 * ONE, "")).lastSequence();
                onView(filled, view -> withLedger.feed().onLoaded(view.listener(withLedger.feed())));

                assertThat(all(listener.events(), FillDecoder::new))
                        .extracting(FillDecoder::clientOrderId)
                        .containsExactly("skipped");
                maker.accept(order(ETH_USD, Side.BUY, 9 * ONE, "live"));
                assertThat(all(listener.events(), OrderUpdateDecoder::new))
                        .extracting(OrderUpdateDecoder::clientOrderId)
                        .containsExactly("live");
            }
        }
    }

    private static void onView(final long minSequence, final Consumer<ExchangeView> action) {
        withLedger
                .readModel()
                .query(0, minSequence, Duration.ofSeconds(20), view -> {
                    action.accept(view);
                    return null;
                })
                .join();
    }

    /** The ledger has no public ids, and stores times in microseconds. */
    private static String asStored(final FillDecoder fill) {
        return fill.toString()
                .replaceFirst("publicId=\\d+", "")
                .replace("time=" + fill.time(), "time=" + TimeUnit.NANOSECONDS.toMicros(fill.time()));
    }

    private static void requote(final RawMaker quoter, final long lowestPrice) {
        quoter.accept(RawMaker.command(command -> {
            final MassQuoteEncoder.QuotesEncoder levels =
                    command.massQuote().instrumentId(DEC_USD).quotesCount(64);
            for (int i = 0; i < 64; i++) {
                levels.next().side(Side.BUY).price(lowestPrice + i * ONE / 100).quantity(ONE);
            }
        }));
    }
}
