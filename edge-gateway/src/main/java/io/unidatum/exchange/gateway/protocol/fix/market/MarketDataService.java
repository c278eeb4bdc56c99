package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.gateway.protocol.fix.session.FixService;
import java.util.concurrent.Executor;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;
import quickfix.field.MDReqID;
import quickfix.field.MsgType;

/** Serves FIX requests for market data, security lists and statuses. */
public final class MarketDataService implements FixService {
    private final InstrumentDirectory instruments;
    private final MarketSubscriptions subscriptions;
    private final Executor marketLoop;

    /** {@code marketLoop} must be the hub's event loop. Each symbol of a request counts as a subscription. */
    public MarketDataService(
            final InstrumentDirectory instruments,
            final MarketHub hub,
            final Executor marketLoop,
            final int maxSubscriptions) {
        this.instruments = instruments;
        this.marketLoop = marketLoop;
        this.subscriptions = new MarketSubscriptions(hub, marketLoop, maxSubscriptions);
    }

    @Override
    public void onLogon(final FixClient client) {
        // Nothing is sent until the client requests it.
    }

    @Override
    public void onMessage(final FixClient client, final Message message)
            throws FieldNotFound, IncorrectTagValue, UnsupportedMessageType {
        switch (message.getHeader().getString(MsgType.FIELD)) {
            case MsgType.MARKET_DATA_REQUEST -> onRequest(client, message);
            case MsgType.SECURITY_LIST_REQUEST -> client.send(SymbolList.respond(message, instruments), 0);
            case MsgType.SECURITY_STATUS_REQUEST -> client.send(SymbolStatus.respond(message, instruments), 0);
            default -> throw new UnsupportedMessageType();
        }
    }

    @Override
    public void onLogout(final FixClient client) {
        marketLoop.execute(() -> subscriptions.remove(client));
    }

    private void onRequest(final FixClient client, final Message message) throws FieldNotFound, IncorrectTagValue {
        try {
            final MarketRequest request = MarketRequest.parse(message, instruments);
            marketLoop.execute(() -> subscriptions.on(client, request));
        } catch (final RequestRejected ex) {
            client.send(ex.toMessage(message.getString(MDReqID.FIELD)), 0);
        }
    }
}
