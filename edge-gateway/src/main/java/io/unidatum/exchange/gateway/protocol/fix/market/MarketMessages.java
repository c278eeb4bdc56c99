package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.FeedMessage.Levels;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.SideChange;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateAction;
import quickfix.field.NoMDEntries;
import quickfix.field.Symbol;
import quickfix.field.TransactTime;
import quickfix.fix44.MarketDataSnapshotFullRefresh;

/** Encodes book snapshots, book updates and trades as FIX messages. Stateless. */
final class MarketMessages {
    private static final int AGGRESSOR_SIDE = 2446;
    private static final int FIRST_UPDATE = 25043;
    private static final int LAST_UPDATE = 25044;

    /** The field order of the repeating group, as defined in the dictionary. */
    private static final int[] ENTRY = {MDEntryType.FIELD, MDEntryPx.FIELD, MDEntrySize.FIELD, 0};

    private static final int[] UPDATE = {
        MDUpdateAction.FIELD,
        MDEntryPx.FIELD,
        MDEntrySize.FIELD,
        MDEntryType.FIELD,
        Symbol.FIELD,
        TransactTime.FIELD,
        Tags.TRADE_ID,
        AGGRESSOR_SIDE,
        FIRST_UPDATE,
        LAST_UPDATE,
        0
    };

    private MarketMessages() {}

    /** Encodes a one-off snapshot of the requested levels and trades. */
    static Message snapshot(final MarketRequest request, final InstrumentInfo instrument, final LiveMarket market) {
        final Message message = book(request, instrument, market);
        if (request.hasTrades()) {
            for (final FeedMessage.Trade trade : market.latestTrades(MarketHub.SNAPSHOT_TRADES)) {
                addEntry(message, MDEntryType.TRADE, trade.price(), trade.quantity());
            }
        }
        return message;
    }

    /** Encodes a snapshot of the requested book levels. */
    static Message book(final MarketRequest request, final InstrumentInfo instrument, final LiveMarket market) {
        final Message message = new MarketDataSnapshotFullRefresh();
        message.setString(MDReqID.FIELD, request.id());
        message.setString(Symbol.FIELD, instrument.compactSymbol());
        message.setString(LAST_UPDATE, Long.toString(market.book().sequence()));
        message.setInt(NoMDEntries.FIELD, 0);
        if (request.hasBids()) {
            addLevels(message, MDEntryType.BID, market.book().bids().top(request.depth()));
        }
        if (request.hasAsks()) {
            addLevels(message, MDEntryType.OFFER, market.book().asks().top(request.depth()));
        }
        return message;
    }

    /** Adds the changes to the subscribed levels since the previous update. */
    static void changes(
            final Message message,
            final MarketSubscription subscription,
            final SideChange bids,
            final SideChange asks,
            final long lastUpdate) {
        if (subscription.request().hasBids()) {
            addChanges(message, MDEntryType.BID, bids, subscription, lastUpdate);
        }
        if (subscription.request().hasAsks()) {
            addChanges(message, MDEntryType.OFFER, asks, subscription, lastUpdate);
        }
    }

    /** Adds trades, oldest first. */
    static void trades(
            final Message message, final MarketSubscription subscription, final List<FeedMessage.Trade> trades) {
        for (final FeedMessage.Trade trade : trades) {
            final Group group = entry(
                    message, subscription, MDUpdateAction.NEW, MDEntryType.TRADE, trade.price(), trade.quantity());
            FixValues.putTime(group, TransactTime.FIELD, trade.timeNs());
            group.setString(Tags.TRADE_ID, Long.toUnsignedString(trade.tradeId()));
            group.setChar(AGGRESSOR_SIDE, trade.takerSide() == Side.BUY ? '1' : '2');
            message.addGroupRef(group);
        }
    }

    private static void addLevels(final Message message, final char type, final Levels levels) {
        for (int i = 0; i < levels.prices().length; i++) {
            addEntry(message, type, levels.prices()[i], levels.quantities()[i]);
        }
    }

    private static void addEntry(final Message message, final char type, final long price, final long quantity) {
        final Group group = new Group(NoMDEntries.FIELD, MDEntryType.FIELD, ENTRY);
        group.setChar(MDEntryType.FIELD, type);
        group.setString(MDEntryPx.FIELD, FixValues.decimal(price));
        group.setString(MDEntrySize.FIELD, FixValues.decimal(quantity));
        message.addGroupRef(group);
    }

    private static void addChanges(
            final Message message,
            final char type,
            final SideChange side,
            final MarketSubscription subscription,
            final long lastUpdate) {
        final long[] before = side.before().prices();
        // At depth 1, a new best price is sent as a change of the previous entry, even if the price differs.
        final boolean isReplaced = subscription.request().depth() == 1
                && before.length > 0
                && side.now().prices().length > 0;
        final Levels changed = isReplaced && side.hasChanges() ? side.now() : side.changed();
        int known = 0;
        for (int i = 0; i < changed.prices().length; i++) {
            final long price = changed.prices()[i];
            while (known < before.length && (type == MDEntryType.BID ? before[known] > price : before[known] < price)) {
                known++;
            }
            final boolean isKnown = isReplaced || known < before.length && before[known] == price;
            final char action = changed.quantities()[i] == 0
                    ? MDUpdateAction.DELETE
                    : isKnown ? MDUpdateAction.CHANGE : MDUpdateAction.NEW;
            final Group group = entry(message, subscription, action, type, price, changed.quantities()[i]);
            if (!message.hasGroup(NoMDEntries.FIELD)) {
                // Only the first entry carries the update range, which applies to all entries.
                group.setString(FIRST_UPDATE, Long.toString(subscription.lastUpdate() + 1));
                group.setString(LAST_UPDATE, Long.toString(lastUpdate));
            }
            message.addGroupRef(group);
        }
    }

    private static Group entry(
            final Message message,
            final MarketSubscription subscription,
            final char action,
            final char type,
            final long price,
            final long quantity) {
        final Group group = new Group(NoMDEntries.FIELD, MDUpdateAction.FIELD, UPDATE);
        group.setChar(MDUpdateAction.FIELD, action);
        group.setString(MDEntryPx.FIELD, FixValues.decimal(price));
        if (action != MDUpdateAction.DELETE) {
            group.setString(MDEntrySize.FIELD, FixValues.decimal(quantity));
        }
        group.setChar(MDEntryType.FIELD, type);
        if (!message.hasGroup(NoMDEntries.FIELD)) {
            group.setString(Symbol.FIELD, subscription.instrument().compactSymbol());
        }
        return group;
    }
}
