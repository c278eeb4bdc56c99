package io.unidatum.exchange.gateway.orders;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import org.agrona.DirectBuffer;

/**
 * Refuses orders that are worth too little while the cluster does not: it does so from encoding version 6 on. Judges
 * the prices, quantities and amounts that a command names; what an amendment or a market order by quantity comes to is
 * not known here. Thread safe.
 */
public final class MinNotionalRule {
    private static final int CLUSTER_JUDGES = 6;
    private static final long UNITS = 100_000_000;

    private volatile int encodingVersion;

    /** Takes in the encoding version that the cluster uses. */
    public void encodingVersion(final int version) {
        encodingVersion = version;
    }

    int encodingVersion() {
        return encodingVersion;
    }

    /** Whether the command at an offset must not be sent. Of a batch, only its parts can be asked about. */
    public boolean refuses(final DirectBuffer buffer, final int offset) {
        return encodingVersion < CLUSTER_JUDGES && isTooSmall(buffer, offset);
    }

    private static boolean isTooSmall(final DirectBuffer buffer, final int offset) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        final int length = header.blockLength();
        // A block that is shorter than its fields is the cluster's to refuse.
        if (header.templateId() == NewOrderDecoder.TEMPLATE_ID
                && length >= NewOrderDecoder.trailingOffsetEncodingOffset()) {
            final NewOrderDecoder order = new NewOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
            return order.quoteAmount() > 0
                    ? order.quoteAmount() < ProtocolLimits.MIN_NOTIONAL
                    : isTooSmall(order.price(), order.quantity());
        }
        if (header.templateId() == ReplaceOrderDecoder.TEMPLATE_ID) {
            final ReplaceOrderDecoder.OrdersDecoder order = new ReplaceOrderDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .orders()
                    .next();
            return order.quoteAmount() > 0
                    ? order.quoteAmount() < ProtocolLimits.MIN_NOTIONAL
                    : isTooSmall(order.price(), order.quantity());
        }
        if (header.templateId() == NewOcoDecoder.TEMPLATE_ID && length >= NewOcoDecoder.BLOCK_LENGTH) {
            final NewOcoDecoder oco = new NewOcoDecoder().wrapAndApplyHeader(buffer, offset, header);
            return isTooSmall(oco.limitPrice(), oco.quantity()) || isTooSmall(oco.stopLimitPrice(), oco.quantity());
        }
        if (header.templateId() == MassQuoteDecoder.TEMPLATE_ID && length >= MassQuoteDecoder.BLOCK_LENGTH) {
            final MassQuoteDecoder.QuotesDecoder levels = new MassQuoteDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .quotes();
            while (levels.actingBlockLength() >= MassQuoteDecoder.QuotesDecoder.sbeBlockLength() && levels.hasNext()) {
                levels.next();
                if (isTooSmall(levels.price(), levels.quantity())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isTooSmall(final long price, final long quantity) {
        return price > 0
                && quantity > 0
                && Math.multiplyHigh(price, quantity) == 0
                && Long.compareUnsigned(price * quantity, ProtocolLimits.MIN_NOTIONAL * UNITS) < 0;
    }
}
