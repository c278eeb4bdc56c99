package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.TraderCommands;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Tests the TestOrder command in cases that random histories do not reach. Those histories already compare each order's
 * predicted result with its actual outcome.
 */
class TestOrderTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @Test
    void shouldNotRevealHiddenQuantityThroughAnOrderByAmount() {
        accept(exchange.trade(MAKER, limit(SELL, "50", "100").showing("1")));

        exchange.commands.account = TAKER;
        send(TraderCommands.testOf(OrderMessage.forAmount("1202.4").apply(exchange.commands)));

        // The estimate ignores hidden quantity: it counts the 1 DEC displayed at 100, and 10 DEC at the protection
        // price of 110.
        assertThat(new OrderTestedDecoder()
                        .wrapAndApplyHeader(exchange.machine.response(), 0, new MessageHeaderDecoder())
                        .quantity())
                .isEqualTo(d("11"));
        assertThat(exchange.trade(TAKER, OrderMessage.forAmount("1202.4")).filledQuantity())
                .isEqualTo(d("12"));
    }

    @Test
    void shouldTakeOnlyOrdersAndOnlyFromGateways() {
        market.assertRejected(
                RejectReason.MALFORMED, exchange.trade(MAKER, c -> TraderCommands.testOf(c.killSwitch("stop"))));
        market.assertRejected(
                RejectReason.NOT_AUTHORISED,
                exchange.adapt(
                        MAKER,
                        c -> TraderCommands.testOf(limit(SELL, "1", "100").apply(c))));
    }

    @Test
    void shouldChangeNothingWhateverTheEnvelopeHolds() {
        final long old = market.sell("1", "100").orderId();
        final byte[] test = TraderCommands.testOf(exchange.commands.replace(
                old, OrderStatus.NEW, limit(SELL, "2", "101").apply(exchange.commands)));
        final long hash = exchange.machine.stateHash();

        for (int at = MessageHeaderDecoder.ENCODED_LENGTH; at < test.length; at++) {
            send(Arrays.copyOf(test, at));
            for (int value = 0; value < 256; value++) {
                final byte[] changed = test.clone();
                changed[at] = (byte) value;
                send(changed);
            }
        }

        assertThat(exchange.machine.stateHash()).isEqualTo(hash);
    }

    private void send(final byte[] message) {
        exchange.machine.onCommand(exchange.now, EngineFixture.GATEWAY, new UnsafeBuffer(message), 0, message.length);
    }
}
