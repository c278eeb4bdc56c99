package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.snapshot.InstrumentStateDecoder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a market which refuses orders says so, in the journal and in the images from which readers start. */
class PublishedStatusTest {
    private static final String CANCELLING = "status 1 CANCEL_ONLY (orders are being cancelled) by itself";

    private final MarketFixture market = new MarketFixture(EncodingVersions.GROUPS);
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void placeMoreThanASlice() {
        exchange.machine.state().purges.threshold(2);
        exchange.machine.state().purges.sliceSize(2);
        for (int i = 0; i < 5; i++) {
            accept(exchange.trade(MAKER, limit(SELL, "1", "100").until(market.at(10))));
        }
        market.take();
    }

    @Test
    void shouldBeCancelOnlyDuringAnOperatorsSlicedCancelAndThenAsBefore() {
        upgrade();
        market.set(InstrumentStatus.POST_ONLY);
        market.take();

        final Response response = exchange.operate(c -> c.massCancel(0, Side.NULL_VAL));

        assertThat(response.firstSequence())
                .as("clients count the command's events")
                .isZero();
        market.assertEvents(CANCELLING);
        assertThat(statusInImage()).isEqualTo(InstrumentStatus.CANCEL_ONLY);
        final EngineUnderTest restored = new EngineUnderTest();
        restored.restore(exchange.snapshot());
        restored.machine.onTimer(exchange.now);
        assertThat(restored.machine.state().instruments.get(DEC_USD).publishedStatus())
                .isEqualTo(InstrumentStatus.POST_ONLY);
        finish();
        assertThat(market.take()).endsWith("status 1 POST_ONLY (orders are accepted again) by itself");
    }

    @Test
    void shouldStayHaltedIfAnOperatorHaltsItMeanwhile() {
        upgrade();
        accept(exchange.operate(c -> c.massCancel(0, Side.NULL_VAL)));
        market.set(InstrumentStatus.HALTED);
        finish();

        assertThat(statuses()).containsExactly(CANCELLING, "status 1 HALTED (operator)");
    }

    @Test
    void shouldBeCancelOnlyWhileTheDisksAreFull() {
        upgrade();
        accept(exchange.operate(c -> c.setPrincipal(EngineFixture.NODE, Role.NODE, true)));
        accept(exchange.operate(c -> c.setRetention(0, 1)));

        accept(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(0, true)));
        assertThat(statuses()).containsExactly("status 1 CANCEL_ONLY (order entry is suspended) by itself");
        accept(exchange.send(EngineFixture.NODE, 0, c -> c.reportSpace(0, false)));
        assertThat(statuses()).containsExactly("status 1 OPEN (orders are accepted again) by itself");
    }

    @Test
    void shouldAnnounceARunningCancelWhenTheVersionIsSwitchedOn() {
        accept(exchange.operate(c -> c.massCancel(0, Side.NULL_VAL)));
        assertThat(statusInImage()).isEqualTo(InstrumentStatus.OPEN);

        upgrade();

        assertThat(statuses()).containsExactly(CANCELLING);
    }

    @Test
    void shouldEndTheWaitForAMassExpiryWhenTheVersionIsSwitchedOn() {
        market.waitUntil(10);
        assertThat(market.buy("1", "100").reason()).isEqualTo(RejectReason.OVERLOADED);

        upgrade();

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
        assertThat(statuses()).isEmpty();
    }

    private void upgrade() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.MIN_SERVED)));
    }

    private void finish() {
        for (int i = 0; i < 3; i++) {
            exchange.pass(1_000);
        }
    }

    private List<String> statuses() {
        return market.take().stream()
                .filter(line -> line.startsWith("status 1 "))
                .toList();
    }

    private InstrumentStatus statusInImage() {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return exchange.snapshot().stream()
                .map(UnsafeBuffer::new)
                .filter(message -> header.wrap(message, 0).templateId() == InstrumentStateDecoder.TEMPLATE_ID)
                .map(message -> new InstrumentStateDecoder()
                        .wrapAndApplyHeader(message, 0, header)
                        .status())
                .findFirst()
                .orElseThrow();
    }
}
