package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import java.util.List;
import java.util.Objects;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.Currency;
import quickfix.field.MinTradeVol;
import quickfix.field.NoRelatedSym;
import quickfix.field.SecurityListRequestType;
import quickfix.field.SecurityReqID;
import quickfix.field.Symbol;
import quickfix.fix44.SecurityList;

/** Builds SecurityList responses with the tick and lot size of each symbol. Stateless. */
final class SymbolList {
    private static final int MAX_TRADE_VOLUME = 1140;
    private static final int MIN_PRICE_INCREMENT = 969;
    private static final int MIN_QUANTITY_INCREMENT = 25039;

    /** The field order of the repeating group, as defined in the dictionary. */
    private static final int[] ORDER = {
        Symbol.FIELD,
        Currency.FIELD,
        MinTradeVol.FIELD,
        MAX_TRADE_VOLUME,
        MIN_QUANTITY_INCREMENT,
        MIN_PRICE_INCREMENT,
        0
    };

    private SymbolList() {}

    static Message respond(final Message request, final InstrumentDirectory instruments)
            throws FieldNotFound, IncorrectTagValue {
        final Message message = new SecurityList();
        message.setString(SecurityReqID.FIELD, request.getString(SecurityReqID.FIELD));
        for (final InstrumentInfo instrument : wanted(request, instruments)) {
            final Group group = new Group(NoRelatedSym.FIELD, Symbol.FIELD, ORDER);
            group.setString(Symbol.FIELD, instrument.compactSymbol());
            group.setString(Currency.FIELD, instrument.quote());
            group.setString(MinTradeVol.FIELD, FixValues.decimal(instrument.lotSize()));
            group.setString(MAX_TRADE_VOLUME, FixValues.decimal(instrument.maxOrderQuantity()));
            group.setString(MIN_QUANTITY_INCREMENT, FixValues.decimal(instrument.lotSize()));
            group.setString(MIN_PRICE_INCREMENT, FixValues.decimal(instrument.tickSize()));
            message.addGroup(group);
        }
        return message;
    }

    private static List<InstrumentInfo> wanted(final Message request, final InstrumentDirectory instruments)
            throws FieldNotFound, IncorrectTagValue {
        final int type = request.getInt(SecurityListRequestType.FIELD);
        if (type == SecurityListRequestType.ALL_SECURITIES) {
            return instruments.all();
        }
        if (type != SecurityListRequestType.SYMBOL) {
            throw new IncorrectTagValue(
                    SecurityListRequestType.FIELD, Integer.toString(type), "must be 0, for one symbol, or 4, for all");
        }
        return List.of(named(request, instruments));
    }

    /** Returns the market that a request's Symbol (55) names. */
    static InstrumentInfo named(final Message request, final InstrumentDirectory instruments)
            throws FieldNotFound, IncorrectTagValue {
        final String symbol = request.getString(Symbol.FIELD);
        final InstrumentInfo instrument = instruments.find(symbol);
        if (instrument == null) {
            throw new IncorrectTagValue(
                    Symbol.FIELD,
                    symbol,
                    Objects.requireNonNullElse(instruments.ambiguity(symbol), "there is no such symbol"));
        }
        return instrument;
    }
}
