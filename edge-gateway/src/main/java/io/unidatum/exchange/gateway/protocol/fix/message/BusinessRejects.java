package io.unidatum.exchange.gateway.protocol.fix.message;

import quickfix.Message;
import quickfix.field.BusinessRejectReason;
import quickfix.field.BusinessRejectRefID;
import quickfix.field.ClOrdID;
import quickfix.field.MsgType;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.Text;

/** Builds the response that says that a request was not processed, and nothing about its order. */
public final class BusinessRejects {
    private BusinessRejects() {}

    public static Message of(final int number, final Message request, final int reason, final String text) {
        final Message reject = FixValues.message(MsgType.BUSINESS_MESSAGE_REJECT);
        reject.setInt(RefSeqNum.FIELD, number);
        reject.setString(RefMsgType.FIELD, FixValues.typeOf(request));
        request.getOptionalString(ClOrdID.FIELD).ifPresent(id -> reject.setString(BusinessRejectRefID.FIELD, id));
        reject.setInt(BusinessRejectReason.FIELD, reason);
        reject.setString(Text.FIELD, text);
        return reject;
    }
}
