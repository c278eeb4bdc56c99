package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import org.junit.jupiter.api.Test;

/** Checks that the fast path for plain limit orders overlooks no flag or optional field. */
class OrderOptionsTest {
    private final MarketFixture market = MarketFixture.newest();

    @Test
    void shouldRejectALimitOrderWithAnyBitOfAnOptionalField() {
        // No single bit makes a valid display quantity, because a lot is not a power of two.
        for (int at = NewOrderEncoder.stopPriceEncodingOffset(); at < NewOrderEncoder.BLOCK_LENGTH; at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                final boolean isNull = bit == Byte.SIZE - 1 && isLastByteOfOptionalField(at);

                assertThat(placeWith(at, bit).isAccepted())
                        .as("byte %d, bit %d", at, bit)
                        .isEqualTo(isNull);
            }
        }
    }

    @Test
    void shouldRejectOrKeepEachFlag() {
        final ExchangeState state = market.exchange.machine.state();
        for (int bit = 0; bit < Short.SIZE; bit++) {
            final Response outcome = market.exchange.trade(MAKER, limit().flags(1 << bit));

            if (outcome.isAccepted()) {
                assertThat(state.orders.flags(state.openOrders.get(outcome.orderId())))
                        .isEqualTo(1 << bit);
            }
        }
        assertThat(market.exchange.machine.openOrderCount()).isPositive();
    }

    /** Places an order whose optional fields are all zero, except for one bit. */
    private Response placeWith(final int offset, final int bit) {
        return market.exchange.trade(MAKER, commands -> {
            final byte[] message = limit().offset("0").rate(0).apply(commands);
            message[MessageHeaderEncoder.ENCODED_LENGTH + offset] = (byte) (1 << bit);
            return message;
        });
    }

    /** The sign bit alone is the null value of the two fields whose presence is optional. */
    private static boolean isLastByteOfOptionalField(final int offset) {
        return offset == NewOrderEncoder.trailingOffsetEncodingOffset() + Long.BYTES - 1
                || offset == NewOrderEncoder.trailingRateEncodingOffset() + Integer.BYTES - 1;
    }

    private static OrderMessage limit() {
        return OrderMessage.limit(Side.BUY, "1", "10");
    }
}
