package io.unidatum.exchange.ledger.events;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAcceptedEncoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledEncoder;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks that a value from a newer schema stops the adapter, instead of being stored as another value. */
class OrderTranslatorTest {
    private static final byte FUTURE_VALUE = 99;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final OrderTranslator translator =
            new OrderTranslator(new InstrumentAssets(Map.of(1L, new StartPoint.Assets(1, 2))));

    @Test
    void shouldRefuseAnUnknownOrderType() {
        new OrderAcceptedEncoder()
                .wrap(buffer, 0)
                .instrumentId(1)
                .side(Side.BUY)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST);
        buffer.putByte(OrderAcceptedEncoder.orderTypeEncodingOffset(), FUTURE_VALUE);
        final OrderAcceptedDecoder event = new OrderAcceptedDecoder()
                .wrap(buffer, 0, OrderAcceptedDecoder.BLOCK_LENGTH, OrderAcceptedDecoder.SCHEMA_VERSION);

        assertThatThrownBy(() -> translator.at(new JournalBatch(), 5, 0).onOrderAccepted(event))
                .isInstanceOf(LedgerFault.class)
                .hasMessageContainingAll("Event 5", "order type", "newer version");
    }

    @Test
    void shouldRefuseAnUnknownCancelReason() {
        new OrderCancelledEncoder()
                .wrap(buffer, 0)
                .instrumentId(1)
                .side(Side.BUY)
                .status(OrderStatus.CANCELLED);
        buffer.putByte(OrderCancelledEncoder.reasonEncodingOffset(), FUTURE_VALUE);
        final OrderCancelledDecoder event = new OrderCancelledDecoder()
                .wrap(buffer, 0, OrderCancelledDecoder.BLOCK_LENGTH, OrderCancelledDecoder.SCHEMA_VERSION);

        assertThatThrownBy(() -> translator.at(new JournalBatch(), 5, 0).onOrderCancelled(event))
                .isInstanceOf(LedgerFault.class)
                .hasMessageContainingAll("Event 5", "cancel reason", "newer version");
    }
}
