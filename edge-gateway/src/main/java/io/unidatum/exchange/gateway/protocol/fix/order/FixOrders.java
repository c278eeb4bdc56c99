package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.gateway.protocol.fix.session.FixLogon;
import io.unidatum.exchange.gateway.protocol.fix.session.FixService;
import java.util.HashMap;
import java.util.Map;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;
import quickfix.field.Account;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;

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
        final Message message = logon.logon();
        FixConnectionWatch.check(message);
        if (FixValues.isYes(message, Tags.SUB_ACCOUNTS)
                || FixValues.isYes(message, Tags.FUNDING_EVENTS)
                || message.hasGroup(Tags.FURTHER_KEYS)) {
            throw ApiError.unsupported("SubAccounts (25210), FundingEvents (25204) and NoFurtherKeys (25201) "
                    + "work only on the port for drop copies");
        }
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
        requireOwnAccount(client, message);
        if (message.hasGroup(NoOrders.FIELD)) {
            for (final Group order : message.getGroups(NoOrders.FIELD)) {
                requireOwnAccount(client, order);
            }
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

    /** Whether an Account is only the client's own name for it. The exchange's accounts have numbers. */
    static boolean isLabel(final String account) {
        return !account.chars().allMatch(Character::isDigit);
    }

    private static void requireOwnAccount(final FixClient client, final FieldMap fields) throws IncorrectTagValue {
        final String own = Long.toUnsignedString(client.caller().account());
        final String account = fields.getOptionalString(Account.FIELD).orElse(own);
        if (!account.equals(own) && !isLabel(account)) {
            throw new IncorrectTagValue(Account.FIELD, account, "must be the account of this session, or left out");
        }
    }
}
