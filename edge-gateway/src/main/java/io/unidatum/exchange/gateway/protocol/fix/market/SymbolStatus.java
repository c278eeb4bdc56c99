package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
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
        final String symbol = request.getString(Symbol.FIELD);
        final Instrument instrument = instruments.find(symbol);
        if (instrument == null) {
            throw new IncorrectTagValue(Symbol.FIELD, symbol, "there is no such symbol");
        }
        final Message message = new SecurityStatus();
        message.setString(SecurityStatusReqID.FIELD, request.getString(SecurityStatusReqID.FIELD));
        message.setString(Symbol.FIELD, MarketNames.joined(instrument.symbol()));
        message.setInt(SecurityTradingStatus.FIELD, tradingStatus(instrument.status()));
        message.setString(Text.FIELD, Instrument.name(instrument.status()));
        return message;
    }

    private static int tradingStatus(final InstrumentStatus status) {
        return switch (status) {
            case OPEN, POST_ONLY -> SecurityTradingStatus.READY_TO_TRADE;
            case CANCEL_ONLY -> SecurityTradingStatus.NOT_AVAILABLE_FOR_TRADING;
            case AUCTION -> SecurityTradingStatus.PRE_OPEN;
            default -> SecurityTradingStatus.TRADING_HALT;
        };
    }
}
