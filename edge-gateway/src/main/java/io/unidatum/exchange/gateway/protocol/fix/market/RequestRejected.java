package io.unidatum.exchange.gateway.protocol.fix.market;

import quickfix.Message;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.Text;
import quickfix.fix44.MarketDataRequestReject;

/** Thrown when a market data request is rejected. The message is sent to the client. */
final class RequestRejected extends Exception {
    private static final long serialVersionUID = 1L;

    private final char reason;

    /** The reason is one of {@link MDReqRejReason}. */
    RequestRejected(final char reason, final String text) {
        super(text, null, false, false);
        this.reason = reason;
    }

    Message toMessage(final String requestId) {
        final Message message = new MarketDataRequestReject();
        message.setString(MDReqID.FIELD, requestId);
        message.setChar(MDReqRejReason.FIELD, reason);
        message.setString(Text.FIELD, getMessage());
        return message;
    }
}
