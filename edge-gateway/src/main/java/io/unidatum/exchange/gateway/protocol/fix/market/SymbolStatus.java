package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.SecurityStatusReqID;
import quickfix.field.SecurityTradingStatus;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.fix44.SecurityStatus;

/**
 * Builds SecurityStatus responses. The status is sent only on request, because a client that validates against an
 * earlier dictionary would reject a new field or an unsolicited message. Stateless.
 */
final class SymbolStatus {
    private SymbolStatus() {}

    static Message respond(final Message request, final InstrumentDirectory instruments)
            throws FieldNotFound, IncorrectTagValue {
        final char type = request.getChar(SubscriptionRequestType.FIELD);
        if (type != SubscriptionRequestType.SNAPSHOT) {
            throw new IncorrectTagValue(
                    SubscriptionRequestType.FIELD, String.valueOf(type), "must be 0: a status is sent once");
        }
        final InstrumentInfo instrument = SymbolList.named(request, instruments);
        final Message message = new SecurityStatus();
        message.setString(SecurityStatusReqID.FIELD, request.getString(SecurityStatusReqID.FIELD));
        message.setString(Symbol.FIELD, instrument.compactSymbol());
        message.setInt(SecurityTradingStatus.FIELD, tradingStatus(instrument));
        message.setString(Text.FIELD, text(instrument));
        return message;
    }

    private static String text(final InstrumentInfo instrument) {
        if (instrument.isListed()) {
            return InstrumentInfo.name(instrument.status());
        }
        if (instrument.isDelisted()) {
            return "delisted";
        }
        final long opensAtNs = instrument.listing().opensAtNs();
        return opensAtNs == 0 ? "announced" : "announced, opens at " + Times.text(opensAtNs);
    }

    private static int tradingStatus(final InstrumentInfo instrument) {
        if (!instrument.isListed()) {
            return SecurityTradingStatus.NOT_AVAILABLE_FOR_TRADING;
        }
        return switch (instrument.status()) {
            case OPEN, POST_ONLY -> SecurityTradingStatus.READY_TO_TRADE;
            case CANCEL_ONLY -> SecurityTradingStatus.NOT_AVAILABLE_FOR_TRADING;
            case AUCTION -> SecurityTradingStatus.PRE_OPEN;
            default -> SecurityTradingStatus.TRADING_HALT;
        };
    }
}
