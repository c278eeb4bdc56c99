package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOcoEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a self-trade prevention mode of 0, which most generated codecs send if the field was not set. */
class UnsetPreventionTest {
    private final MarketFixture market = MarketFixture.newest();

    @Test
    void shouldUseTheDefaultPreventionWhenUnset() {
        accept(send(market, limit(BUY, "1", "90"), NewOrderEncoder.selfTradePreventionEncodingOffset()));
        accept(send(
                market,
                stop(SELL, "1", "80").flags(OrderFlag.PERSISTENT),
                NewOrderEncoder.selfTradePreventionEncodingOffset()));
        accept(send(market, UnsetPreventionTest::quote, MassQuoteEncoder.selfTradePreventionEncodingOffset()));
        accept(send(market, UnsetPreventionTest::pair, NewOcoEncoder.selfTradePreventionEncodingOffset()));

        final ExchangeState state = market.exchange.machine.state();
        assertThat(IntStream.rangeClosed(1, 5).mapToObj(id -> state.orders
                        .prevention(state.openOrders.get(id))
                        .name()))
                .containsExactly("CANCEL_NEWEST", "CANCEL_OLDEST", "CANCEL_NEWEST", "CANCEL_NEWEST", "CANCEL_OLDEST");
    }

    private static byte[] quote(final Commands commands) {
        return commands.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, new Level(BUY, d("89"), d("1")));
    }

    private static byte[] pair(final Commands commands) {
        commands.next()
                .newOco()
                .instrumentId(DEC_USD)
                .side(SELL)
                .timeInForce(TimeInForce.GTC)
                .quantity(d("1"))
                .limitPrice(d("110"))
                .stopPrice(d("80"));
        return commands.message();
    }

    private static Response send(
            final MarketFixture target, final Function<Commands, byte[]> command, final int fieldOffset) {
        return target.exchange.trade(MAKER, command.andThen(message -> {
            message[MessageHeaderEncoder.ENCODED_LENGTH + fieldOffset] = 0;
            return message;
        }));
    }
}
