package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.gateway.protocol.fix.session.FixLogon;
import io.unidatum.exchange.gateway.protocol.fix.session.FixService;
import java.util.HashMap;
import java.util.Map;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;
import quickfix.field.Account;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;

/** The FIX order entry service. Confined to one event loop. */
public final class FixOrders implements FixService {
    private final Map<FixClient, OrderSession> sessions = new HashMap<>();
    private final OrderParts parts;
    private final IdempotentOrders once;
    private final SingleOrders orders;
    private final OrderChanges changes;
    private final OrderLists lists;
    private final OrderStatusRequests statusRequests;

    public FixOrders(final OrderParts parts) {
        final Core core = parts.core();
        this.parts = parts;
        this.once = new IdempotentOrders(core.entry(), core.readModel(), core.finder(), core.instruments());
        this.orders = new SingleOrders(core, once);
        this.changes = new OrderChanges(core);
        this.lists = new OrderLists(core, once);
        this.statusRequests = new OrderStatusRequests(core);
    }

    @Override
    public void check(final FixLogon logon) {
        FixConnectionWatch.check(logon.logon());
    }

    @Override
    public void onLogon(final FixClient client) {
        final OrderSession session = new OrderSession(client, parts, once.earlier());
        sessions.put(client, session);
        session.start();
    }

    @Override
    public void onCaughtUp(final FixClient client) {
        sessions.get(client).follow();
    }

    @Override
    public void onMessage(final FixClient client, final Message message)
            throws FieldNotFound, IncorrectTagValue, UnsupportedMessageType {
        final OrderSession session = sessions.get(client);
        final String own = Long.toUnsignedString(client.caller().account());
        final String account = message.getOptionalString(Account.FIELD).orElse(own);
        if (!account.equals(own)) {
            throw new IncorrectTagValue(Account.FIELD, account, "must be the account of this session, or left out");
        }
        final String type = message.getHeader().getString(MsgType.FIELD);
        final int number = message.getHeader().getInt(MsgSeqNum.FIELD);
        switch (type) {
            case MsgType.ORDER_SINGLE -> orders.place(session, number, message);
            case MsgType.ORDER_CANCEL_REQUEST -> changes.cancel(session, number, message);
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST, Responses.AMEND -> changes.amend(session, number, message, type);
            case MsgType.ORDER_MASS_CANCEL_REQUEST -> changes.cancelMany(session, number, message);
            case MsgType.ORDER_LIST -> lists.place(session, number, message);
            case MsgType.ORDER_STATUS_REQUEST -> statusRequests.status(session, number, message);
            case MsgType.ORDER_MASS_STATUS_REQUEST -> statusRequests.manyStatus(session, number, message);
            default -> throw new UnsupportedMessageType();
        }
    }

    @Override
    public void onTick(final FixClient client) {
        final OrderSession session = sessions.get(client);
        if (session != null) {
            session.unreported().onTick();
        }
    }

    @Override
    public void onLogout(final FixClient client) {
        final OrderSession session = sessions.get(client);
        if (session != null) {
            session.end();
        }
    }

    @Override
    public void onClosed(final FixClient client) {
        sessions.remove(client);
    }
}
