package io.unidatum.exchange.marketdata;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.marketdata.OrderBookDecoder;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Follows one market on the level 3 stream by the rules of the gateways that read it. */
final class OrderReceiver implements AutoCloseable {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderBookDecoder book = new OrderBookDecoder();
    private final FragmentAssembler assembler =
            new FragmentAssembler((buffer, offset, length, frame) -> onMessage(buffer, offset));
    private final Map<Long, Long> quantities = new HashMap<>();
    private final Subscription subscription;
    private final long instrumentId;
    private long sequence = -1;

    OrderReceiver(final Aeron aeron, final int port, final long instrumentId) {
        this.instrumentId = instrumentId;
        subscription = aeron.addSubscription(
                FeedLayout.subscriptionChannel("127.0.0.1", port, "127.0.0.1"), FeedLayout.ORDERS_STREAM_ID);
    }

    /** Receives what has arrived, and returns the displayed quantities by public id. */
    Map<Long, Long> poll() {
        subscription.poll(assembler, Integer.MAX_VALUE);
        return quantities;
    }

    @Override
    public void close() {
        subscription.close();
    }

    private void onMessage(final DirectBuffer buffer, final int offset) {
        if (header.wrap(buffer, offset).templateId() != OrderBookDecoder.TEMPLATE_ID
                || book.wrapAndApplyHeader(buffer, offset, header).instrumentId() != instrumentId) {
            return;
        }
        final boolean isSnapshot = book.snapshot() == BooleanType.TRUE;
        if (isSnapshot ? book.sequence() <= sequence : book.previousSequence() != sequence) {
            return;
        }
        if (isSnapshot) {
            quantities.clear();
        }
        sequence = book.sequence();
        for (final OrderBookDecoder.OrdersDecoder order : book.orders()) {
            quantities.compute(order.publicId(), (id, before) -> order.quantity() == 0 ? null : order.quantity());
        }
    }
}
