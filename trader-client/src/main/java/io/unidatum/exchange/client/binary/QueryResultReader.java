package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.AssetDefinitionDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.QueryResultDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import org.agrona.DirectBuffer;

/** Passes the frames that follow a QueryResult to the query's listener. Confined to the reader thread. */
final class QueryResultReader {
    private final OrderUpdateDecoder order = new OrderUpdateDecoder();
    private final BalanceUpdateDecoder balance = new BalanceUpdateDecoder();
    private final AssetDefinitionDecoder asset = new AssetDefinitionDecoder();
    private final MarketDefinitionDecoder market = new MarketDefinitionDecoder();
    private final BinaryEventListener events;

    private BinaryQueryListener listener;
    private long remaining;
    private long sequence;

    QueryResultReader(final BinaryEventListener events) {
        this.events = events;
    }

    /** Begins a result. Without a listener, definitions go to the event listener and other items are dropped. */
    void begin(final QueryResultDecoder result, final BinaryQueryListener queryListener) {
        listener = queryListener;
        remaining = result.count();
        sequence = result.sequence();
        completeIfWhole();
    }

    /** Whether the next frame belongs to a result. */
    boolean isReading() {
        return remaining > 0;
    }

    void onItem(final DirectBuffer buffer, final MessageHeaderDecoder header) {
        if (listener == null) {
            onDefinition(buffer, header);
        } else {
            deliver(buffer, header);
        }
        remaining--;
        completeIfWhole();
    }

    /** Passes a definition that belongs to the subscription to the event listener. */
    void onDefinition(final DirectBuffer buffer, final MessageHeaderDecoder header) {
        if (header.templateId() == AssetDefinitionDecoder.TEMPLATE_ID) {
            events.onAsset(asset.wrapAndApplyHeader(buffer, 0, header));
        } else if (header.templateId() == MarketDefinitionDecoder.TEMPLATE_ID) {
            events.onMarket(market.wrapAndApplyHeader(buffer, 0, header));
        }
    }

    void onDisconnected() {
        final BinaryQueryListener unfinished = listener;
        listener = null;
        remaining = 0;
        if (unfinished != null) {
            unfinished.onFailure(RejectCode.NULL_VAL);
        }
    }

    private void deliver(final DirectBuffer buffer, final MessageHeaderDecoder header) {
        switch (header.templateId()) {
            case OrderUpdateDecoder.TEMPLATE_ID -> listener.onOrder(order.wrapAndApplyHeader(buffer, 0, header));
            case BalanceUpdateDecoder.TEMPLATE_ID -> listener.onBalance(balance.wrapAndApplyHeader(buffer, 0, header));
            case AssetDefinitionDecoder.TEMPLATE_ID -> listener.onAsset(asset.wrapAndApplyHeader(buffer, 0, header));
            case MarketDefinitionDecoder.TEMPLATE_ID -> listener.onMarket(market.wrapAndApplyHeader(buffer, 0, header));
            default -> {
                // Ignore items from later protocol versions.
            }
        }
    }

    private void completeIfWhole() {
        if (remaining == 0 && listener != null) {
            final BinaryQueryListener finished = listener;
            listener = null;
            finished.onComplete(sequence);
        }
    }
}
